import { use, useCallback, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { PodRow } from '../../../protocol/rows.ts';
import { PictureFrame } from '../../base/draw/PictureFrame.tsx';
import { PicturePlace } from '../../base/draw/Place.ts';
import { NO_RULES } from '../../base/stores/RuleFacts.ts';
import { NARROW_BELOW } from '../../base/graph/grid.ts';
import type { Size } from '../../base/kit/geometry.ts';
import { translate } from '../../base/kit/translate.ts';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { StillMap } from '../../panels/canvas/StillMap.tsx';
import { AddOns, HopLine, PartName } from './mapNotes.tsx';
import type { Emphasis } from './markLit.ts';
import { markLit } from './markLit.ts';
import { isInFocus } from './FocusedMap.tsx';
import type { Remarks } from '../../base/picture/Remarks.ts';
import { SubjectPods } from '../../panels/canvas/SubjectPods.ts';
import { parseKey } from '../../../protocol/keys.ts';
import { keyOfRow } from '../../base/stores/keyOfRow.ts';
import type { RuleSpot } from '../../base/draw/rules/placeRules.ts';
import { Pinned } from '../../base/picture/Pinned.tsx';
import type { StillRules } from '../../base/picture/readRules.ts';
import { ChangedFields, changeLines } from '../../panels/canvas/rules/ChangedFields.tsx';
import { drawPodMarks } from '../../panels/canvas/rules/drawPodMarks.tsx';
import { type MapMarks, mapMarks } from '../../panels/canvas/rules/mapMarks.ts';
import { MapRules } from '../../panels/canvas/rules/MapRules.tsx';
import { pinPodMarks } from '../../panels/canvas/rules/podMarks.ts';
import { fitMap } from './fitMap.ts';
import { MarginRule } from './MarginRule.tsx';
import { ruleMargin } from './ruleMargin.ts';
import { useMapDemand } from './useMapDemand.ts';
import './mapPicture.css';

interface Props extends Emphasis, Size {
  readonly remarks: Remarks;
  /** The keys of the workloads whose Pods stand out. */
  readonly focus?: readonly string[] | undefined;
  /** The command line that has caused the hop. */
  readonly command: string | undefined;
  /** Does not show who leads, which could answer an open question. */
  readonly hidesRoles: boolean;
  /** It is compared with no other picture, so its nodes may move aside for a rule. */
  readonly isAlone: boolean;
  readonly rules: StillRules;
  /** Those of the compared picture. Both keep room for the changed fields, so that the nodes stay in place. */
  readonly other?: StillRules | undefined;
}

const REMARKS_H = { line: 52, each: 26 };
/** The height of the line of changed fields, in the size of its text. */
const CHANGES_H = 1.9;
/** The part of a tank's water that a rule covers. */
const RULE_H = 56;

/** Returns which Pods keep their tiles in a crowded node: those in focus, and those that have marks. */
function subjectPods(focus: Props['focus'], { ruling, pods }: MapMarks) {
  const workloads = [...(focus ?? []), ...(ruling ? [ruling.subject.workload] : [])];
  const isSubject = (pod: PodRow): boolean =>
    isInFocus(pod, workloads) || pods.has(keyOfRow('Pod', pod));
  return (focus ?? ruling) ? isSubject : undefined;
}

interface FramedProps extends Props {
  readonly box: Size;
  readonly marks: MapMarks;
  /** The decision that lies on the map. */
  readonly ruling: MapMarks['ruling'];
}

function FramedMap({ box, marks, ruling, ...props }: FramedProps) {
  const { t } = useTranslation('ruleMarks');
  const { parts, light, hop, hidesRoles, focus } = props;
  const names = focus?.map((key) => parseKey(key).fullName) ?? [];
  const inFocus = [...useCluster((s) => s.pods).values()]
    .filter((pod) => names.includes(`${pod.namespace}/${pod.workload}`))
    .map((pod) => keyOfRow('Pod', pod));
  // If all Pods had an outline, those that have just come would not stand out.
  const arrived = inFocus.filter((key) => marks.pods.get(key)?.isNew);
  const lit = [...light, ...(arrived.length > 0 ? arrived : inFocus)];
  const place = use(PicturePlace);
  const isSubject = subjectPods(focus, marks);
  const demand = useMapDemand({ light, hop, marks, isSubject, hasRemarks: props.remarks.size > 0 });
  const about = JSON.stringify([demand, box, place]);
  // Rules are measured once they are drawn. The map then leaves room for those that have docked.
  const [docked, setDocked] = useState({ about, marks, height: 0 });
  const dock = docked.about === about && docked.marks === marks ? docked.height : 0;
  // oxlint-disable-next-line react-hooks/exhaustive-deps -- `about` has the rest
  const fitted = useMemo(() => fitMap({ ...demand, dock }, box, place), [about, dock]);
  const { map: layout, omitted } = fitted;
  const onPlaced = useCallback(
    (spots: readonly RuleSpot[]) => {
      const height = Math.max(...spots.map(({ box: { y, h } }) => y + h - layout.height));
      if (height > dock) setDocked({ about, marks, height: Math.ceil(height) });
    },
    [about, marks, dock, layout],
  );
  const pins = useMemo(() => {
    const isInTanks = ['taint', 'nodeSelector', 'budget'].includes(ruling?.rule ?? '');
    const explained = marks.ruling?.subject.key;
    return [
      pinPodMarks({ ...drawPodMarks(marks, t), explained, ruleRoom: isInTanks ? RULE_H : 0 }),
    ];
  }, [marks, ruling, t]);
  const rulings = useMemo(() => ruling && [ruling], [ruling]);
  const map = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    markLit(map.current!, { parts, hop, light: lit }, layout);
  });
  const isAbreast = layout.narrow && !layout.packing && layout.rows.length > 0;
  return (
    <div aria-hidden={hidesRoles} ref={map} data-abreast={isAbreast || undefined}>
      <PictureFrame box={box} layouts={[fitted]}>
        <Pinned pins={pins}>
          <SubjectPods value={isSubject}>
            <StillMap layout={layout} hop={hop} timed={light}>
              <AddOns l={layout} named={[...parts, ...light]} />
              {rulings && <MapRules {...{ rulings, layout, onPlaced }} />}
            </StillMap>
          </SubjectPods>
        </Pinned>
        {omitted > 0 && (
          <p
            className="map-omitted"
            style={{ top: layout.narrow ? fitted.height : layout.dataY + 9 }}
          >
            {translate('runPicture:nodesNotShown', { count: omitted })}
          </p>
        )}
      </PictureFrame>
    </div>
  );
}

/** The page's map, enlarged for a lecture hall, with the step's highlights, rule, changes and remarks. */
export function MapPicture(props: Props) {
  const { t } = useTranslation('canvas');
  const { light, remarks, hop, command, hidesRoles, width, rules, other } = props;
  // A hop is a moment before the action's result.
  const marks = useMemo(() => mapMarks(hop ? NO_RULES : rules, rules.isFresh), [hop, rules]);
  const sides = [marks, ...(other ? [mapMarks(other, other.isFresh)] : [])];
  const { leastText } = use(PicturePlace);
  const isNarrow = width < NARROW_BELOW;
  const lines = hop ? 2 : remarks.size;
  const below = isNarrow ? lines * REMARKS_H.each : Math.sign(lines) * REMARKS_H.line;
  const fieldLines = Math.max(...sides.map((side) => changeLines(side, width / leastText)));
  const above = Math.ceil(fieldLines * CHANGES_H * leastText);
  const height = props.height - above - below;
  const workers = useCluster((s) => Object.values(s.nodes).filter((n) => !n.controlPlane).length);
  const { ruling } = marks;
  const margin =
    ruling && props.isAlone
      ? ruleMargin(ruling.rule, workers, { width, height }, leastText)
      : undefined;
  const box = { width: width - (margin?.width ?? 0), height: height - (margin?.height ?? 0) };
  return (
    <figure
      className="slide-map"
      aria-label={t('cluster')}
      data-light={(hop ? 'hop' : light.join(' ')) || undefined}
      data-hides-roles={hidesRoles || undefined}
      style={{ width, paddingTop: marks.fields.length === 0 ? above : 0 }}
    >
      <ChangedFields
        marks={marks}
        style={{ height: above, maxHeight: above, fontSize: leastText }}
      />
      <div className={margin?.width ? 'map-with-margin' : undefined}>
        <FramedMap {...props} {...{ marks, box }} ruling={margin ? undefined : ruling} />
        {ruling && margin && <MarginRule ruling={ruling} style={margin} />}
      </div>
      {below > 0 && (
        <ul className="part-remarks flex-row" style={{ height: below }}>
          {hop ? (
            <HopLine hop={hop} command={command} />
          ) : (
            [...remarks].map(([part, remark]) => (
              <li key={part}>
                <PartName part={part} /> {remark}
              </li>
            ))
          )}
        </ul>
      )}
    </figure>
  );
}
