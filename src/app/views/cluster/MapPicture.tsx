import { use, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { PodRow } from '../../../protocol/rows.ts';
import { PictureFrame } from '../../base/draw/PictureFrame.tsx';
import { PicturePlace } from '../../base/draw/useFit.ts';
import { NO_RULES } from '../../base/stores/ruleStore.ts';
import { NARROW_BELOW } from '../../base/graph/grid.ts';
import { FITTING_H } from '../../base/graph/MachineInput.ts';
import type { Size } from '../../base/kit/geometry.ts';
import type { ClusterView } from '../../base/stores/clusterStore.ts';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { localVolumes } from '../../panels/canvas/localDisks.ts';
import { machineInputs } from '../../panels/canvas/machineInputs.ts';
import { isAlwaysShown } from '../../panels/canvas/shownPods.ts';
import { StillMap } from '../../panels/canvas/StillMap.tsx';
import { ControlPlaneFolded, useLayout } from '../../panels/canvas/useLayout.ts';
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
import { ChangedFields } from '../../panels/canvas/rules/ChangedFields.tsx';
import { drawPodMarks } from '../../panels/canvas/rules/drawPodMarks.tsx';
import { type MapMarks, mapMarks } from '../../panels/canvas/rules/mapMarks.ts';
import { MapRules } from '../../panels/canvas/rules/MapRules.tsx';
import { pinPodMarks } from '../../panels/canvas/rules/podMarks.ts';
import './mapPicture.css';

interface Props extends Emphasis, Size {
  readonly remarks: Remarks;
  /** The keys of the workloads whose Pods stand out. */
  readonly focus?: readonly string[] | undefined;
  /** The command line that has caused the hop. */
  readonly command: string | undefined;
  /** Does not show who leads, which could answer an open question. */
  readonly hidesRoles: boolean;
  readonly rules: StillRules;
  /** Those of the compared picture. Both keep room for the changed fields, so that the nodes stay in place. */
  readonly other?: StillRules | undefined;
}

/** The heights at which the map is laid out before it is enlarged, and the part of its control plane. */
const HEIGHT = { least: 323, most: 410, withShelf: 470, controlPlane: 110 };
const LABELS = { smallestText: 13, labelsGrow: true };
const UPRIGHT_WIDTH = 366;
/** The height that the map needs for each further row in a tank, of which the tanks get only a part. */
const ROW_H = 1.9 * FITTING_H;
/** The rows that a tank has at the least height. */
const ROWS_LEAST = 2;
const REMARKS_H = { line: 52, each: 26 };
/** The rows that an open rule takes in a tank, and the height of the line of changed fields, in the size of its text. */
const RULE_ROWS = 2;
const CHANGES_H = 1.9;
const NO_MACHINES = { controlPlanes: [{ name: 'cp-1' }], workers: [] };

/** Returns the rows of Pods, taints and disks in the fullest worker. */
function rowsInTanks(cluster: ClusterView, { ruling, deleted }: MapMarks): number {
  const { nodes, podsOn, pods } = cluster;
  const machines = machineInputs(Object.values(nodes), NO_MACHINES, localVolumes(cluster));
  const rows = machines
    .filter((machine) => !machine.controlPlane)
    .map(({ name, fittings }) => {
      const gone = deleted.filter(({ node, uid }) => node === `Node/${name}` && !pods.get(uid));
      const own = podsOn[name]?.filter((uid) => isAlwaysShown(pods.get(uid)!)) ?? [];
      const shown = own.length + gone.length + (ruling ? RULE_ROWS : 0);
      return Math.max(1, shown) + (fittings ? fittings.lids + Math.min(3, 3 * fittings.disks) : 0);
    });
  return Math.max(ROWS_LEAST, ...rows);
}

/** Returns the smallest room with the box's shape in which the tanks show what they hold. */
function useRoom({ width, height }: Size, marks: MapMarks): Size {
  const { details, selected } = useView();
  const hasShelf = useCluster((s) => selected in s.objects) || details;
  const extra =
    (rowsInTanks(useCluster(), marks) - ROWS_LEAST) * ROW_H -
    (use(ControlPlaneFolded) ? HEIGHT.controlPlane : 0);
  const needed = hasShelf
    ? HEIGHT.withShelf
    : Math.min(HEIGHT.most, HEIGHT.least + Math.max(0, extra));
  const zoom =
    width < NARROW_BELOW ? width / UPRIGHT_WIDTH : Math.min(width / NARROW_BELOW, height / needed);
  return { width: Math.round(width / zoom), height: Math.round(height / zoom) };
}

/** Returns which Pods keep their tiles in a crowded node: those in focus, and those that have marks. */
function subjectPods(focus: Props['focus'], { ruling, pods }: MapMarks) {
  const workloads = [...(focus ?? []), ...(ruling ? [ruling.subject.workload] : [])];
  const isSubject = (pod: PodRow): boolean =>
    isInFocus(pod, workloads) || pods.has(keyOfRow('Pod', pod));
  return (focus ?? ruling) ? isSubject : undefined;
}

function FramedMap({ box, marks, ...props }: Props & { box: Size; marks: MapMarks }) {
  const { t } = useTranslation('ruleMarks');
  const { parts, light, hop, hidesRoles, focus } = props;
  const names = focus?.map((key) => parseKey(key).fullName) ?? [];
  const inFocus = [...useCluster((s) => s.pods).values()]
    .filter((pod) => names.includes(`${pod.namespace}/${pod.workload}`))
    .map((pod) => keyOfRow('Pod', pod));
  const layout = useLayout(NO_MACHINES, 'card', useRoom(box, marks));
  const pins = useMemo(() => [pinPodMarks(drawPodMarks(marks, t))], [marks, t]);
  const [spots, setSpots] = useState<readonly RuleSpot[]>([]);
  const map = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    markLit(map.current!, { parts, hop, light: [...light, ...inFocus] }, layout);
  });
  const { ruling } = marks;
  const ends = ruling ? spots.map((spot) => spot.box.y + spot.box.h) : [];
  const size = { width: layout.width, height: Math.max(layout.height, ...ends) };
  return (
    <div aria-hidden={hidesRoles} ref={map}>
      <PictureFrame box={box} layouts={[{ ...size, ...LABELS }]}>
        <Pinned pins={pins}>
          <SubjectPods value={subjectPods(focus, marks)}>
            <StillMap layout={layout} hop={hop}>
              <AddOns l={layout} named={[...parts, ...light]} />
              {ruling && <MapRules {...{ ruling, layout }} onPlaced={setSpots} />}
            </StillMap>
          </SubjectPods>
        </Pinned>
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
  const otherFields = other ? mapMarks(other, other.isFresh).fields : [];
  const fieldCount = Math.max(marks.fields.length, otherFields.length);
  const { leastText } = use(PicturePlace);
  const isNarrow = width < NARROW_BELOW;
  const lines = hop ? 2 : remarks.size;
  const below = isNarrow ? lines * REMARKS_H.each : Math.sign(lines) * REMARKS_H.line;
  const changeLines = isNarrow ? fieldCount : Math.sign(fieldCount);
  const above = Math.ceil(changeLines * CHANGES_H * leastText);
  // The rule and what it counted need the room, unless the slide points at a program.
  const givesWay = marks.ruling !== undefined && light.every((name) => name.includes('/'));
  const isFolded = use(ControlPlaneFolded) || (givesWay && remarks.size === 0);
  return (
    <figure
      className="slide-map"
      aria-label={t('cluster')}
      data-light={(hop ? 'hop' : light.join(' ')) || undefined}
      data-hides-roles={hidesRoles || undefined}
      style={{ width, paddingTop: marks.fields.length === 0 ? above : 0 }}
    >
      <ChangedFields marks={marks} style={{ height: above, fontSize: leastText }} />
      <ControlPlaneFolded value={isFolded}>
        <FramedMap {...props} marks={marks} box={{ width, height: props.height - above - below }} />
      </ControlPlaneFolded>
      {below > 0 && (
        <ul className="part-remarks" style={{ height: below }}>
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
