import { use, useCallback, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { PodRow } from '../../../protocol/rows.ts';
import { PictureFrame } from '../../base/draw/PictureFrame.tsx';
import type { Place } from '../../base/draw/Place.ts';
import { NO_RULES } from '../../base/stores/RuleFacts.ts';
import { NARROW_BELOW } from '../../base/graph/grid.ts';
import { translate } from '../../base/kit/translate.ts';
import { StillMap } from './StillMap.tsx';
import { AddOns, HopLine, PartName } from './mapNotes.tsx';
import type { Emphasis } from './markLit.ts';
import { markLit } from './markLit.ts';
import type { Remarks } from '../../base/picture/Remarks.ts';
import { parseKey } from '../../../protocol/keys.ts';
import { keyOfRow } from '../../base/stores/keyOfRow.ts';
import type { RuleSpot } from '../../base/draw/rules/placeRules.ts';
import { ChangedFields, changeLines } from '../../panels/canvas/rules/ChangedFields.tsx';
import { drawPodMarks } from '../../panels/canvas/rules/drawPodMarks.tsx';
import { type MapMarks, mapMarks } from '../../panels/canvas/rules/mapMarks.ts';
import { MapRules } from '../../panels/canvas/rules/MapRules.tsx';
import { fitMap } from './fitMap.ts';
import { MarginRule } from './MarginRule.tsx';
import { ruleMargin } from './ruleMargin.ts';
import { OnCramped } from '../../base/draw/useFit.ts';
import type { ClusterFacts } from './ClusterFacts.ts';
import { isInFocus, narrowingFocus } from './focusedPods.ts';
import { mapDemand } from './mapDemand.ts';
import { StillHop } from './StillHop.tsx';
import './mapPicture.css';

interface Props extends Emphasis {
  readonly facts: ClusterFacts;
  readonly place: Place;
  readonly foldsControlPlane: boolean;
  readonly remarks: Remarks;
  /** Does not show who leads, which could answer an open question. */
  readonly hidesRoles: boolean;
  /** It is compared with no other picture, so its nodes may move aside for a rule. */
  readonly isAlone: boolean;
  /** Those of the compared picture. Both keep space for the changed fields, so that the nodes do not move. */
  readonly other: ClusterFacts | undefined;
}

const REMARKS_H = { line: 52, each: 26 };
/** The height of the line of changed fields, in the size of its text. */
const CHANGES_H = 1.9;
/** The part of a tank's water that a rule covers. */
const RULE_H = 56;

/** Returns which Pods keep their tiles in a crowded node: those in focus, and those that have marks. */
function subjectPods(focus: readonly string[] | undefined, { ruling, pods }: MapMarks) {
  const workloads = [...(focus ?? []), ...(ruling ? [ruling.subject.workload] : [])];
  const isSubject = (pod: PodRow): boolean =>
    isInFocus(pod, workloads) || pods.has(keyOfRow('Pod', pod));
  return (focus ?? ruling) ? isSubject : undefined;
}

interface FramedProps extends Props {
  readonly marks: MapMarks;
  /** The decision that lies on the map. */
  readonly ruling: MapMarks['ruling'];
}

function FramedMap({ facts, place, marks, ruling, ...props }: FramedProps) {
  const { t } = useTranslation('ruleMarks');
  const { parts, light, hop, hidesRoles, foldsControlPlane } = props;
  const { focus } = facts.picture;
  const names = focus?.map((key) => parseKey(key).fullName) ?? [];
  const inFocus = facts.rows.pods
    .filter((pod) => names.includes(`${pod.namespace}/${pod.workload}`))
    .map((pod) => keyOfRow('Pod', pod));
  // If all Pods had an outline, those that have just come would not stand out.
  const arrived = inFocus.filter((key) => marks.pods.get(key)?.isNew);
  const lit = [...light, ...(arrived.length > 0 ? arrived : inFocus)];
  const podMarks = useMemo(() => {
    const isInTanks = ['taint', 'nodeSelector', 'budget'].includes(ruling?.rule ?? '');
    return {
      ...drawPodMarks(marks, t),
      explained: marks.ruling?.subject.key,
      ruleHeight: isInTanks ? RULE_H : 0,
      isInFocus: subjectPods(facts.picture.focus, marks),
      foldsOthers: narrowingFocus(facts.picture) !== undefined,
    };
  }, [facts, marks, ruling, t]);
  const demand = mapDemand(
    facts,
    {
      light,
      hop,
      marks,
      foldsControlPlane,
      isInFocus: podMarks.isInFocus,
      hasRemarks: props.remarks.size > 0,
      canGrow: use(OnCramped) !== undefined,
    },
    place,
  );
  const about = JSON.stringify([demand, place]);
  // Rules are measured once they are drawn. The map then leaves space for those that have docked.
  const [docked, setDocked] = useState({ about, marks, height: 0 });
  const dock = docked.about === about && docked.marks === marks ? docked.height : 0;
  // oxlint-disable-next-line react-hooks/exhaustive-deps -- `about` has the rest
  const fitted = useMemo(() => fitMap({ ...demand, dock }, place), [about, dock]);
  const { map: layout, omitted } = fitted;
  const onPlaced = useCallback(
    (spots: readonly RuleSpot[]) => {
      const height = Math.max(...spots.map(({ box: { y, h } }) => y + h - layout.height));
      if (height > dock) setDocked({ about, marks, height: Math.ceil(height) });
    },
    [about, marks, dock, layout],
  );
  const rulings = useMemo(() => ruling && [ruling], [ruling]);
  const map = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    markLit(map.current!, { parts, hop, light: lit }, layout);
  });
  const isAbreast = layout.narrow && !layout.packing && layout.rows.length > 0;
  return (
    <div aria-hidden={hidesRoles} ref={map} data-abreast={isAbreast || undefined}>
      <PictureFrame box={place.box} layouts={[fitted]}>
        <StillMap facts={facts} marks={podMarks} layout={layout} timed={light}>
          {hop && <StillHop l={layout} hop={hop} queued={facts.map.waiting.pods.length} />}
          <AddOns map={facts.map} l={layout} named={[...parts, ...light]} />
          {rulings && <MapRules version={podMarks} {...{ rulings, layout, onPlaced }} />}
        </StillMap>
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
  const { facts, place, light, remarks, hop, hidesRoles, other } = props;
  const { rules, command } = facts;
  const { width } = place.box;
  // A hop is a moment before the action's result.
  const marks = useMemo(() => mapMarks(hop ? NO_RULES : rules, rules.isFresh), [hop, rules]);
  const sides = [marks, ...(other ? [mapMarks(other.rules, other.rules.isFresh)] : [])];
  const { leastText } = place;
  const isNarrow = width < NARROW_BELOW;
  const lines = hop ? 2 : remarks.size;
  const below = isNarrow ? lines * REMARKS_H.each : Math.sign(lines) * REMARKS_H.line;
  const fieldLines = Math.max(...sides.map((side) => changeLines(side, width / leastText)));
  const above = Math.ceil(fieldLines * CHANGES_H * leastText);
  const height = place.box.height - above - below;
  const workers = facts.rows.nodes.filter((node) => !node.controlPlane).length;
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
        <FramedMap
          {...props}
          marks={marks}
          place={{ ...place, box }}
          ruling={margin ? undefined : ruling}
        />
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
