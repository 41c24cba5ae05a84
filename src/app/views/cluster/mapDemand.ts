import { parseKey } from '../../../protocol/keys.ts';
import type { PodRow } from '../../../protocol/rows.ts';
import type { MachineInput } from '../../base/graph/MachineInput.ts';
import { machineOf } from '../../base/story/actors.ts';
import { machineInputs } from '../../panels/canvas/machineInputs.ts';
import type { MapMarks } from '../../panels/canvas/rules/mapMarks.ts';
import { isAlwaysShown, isGuest } from '../../panels/canvas/shownPods.ts';
import type { MapDemand } from './fitMap.ts';
import type { Emphasis } from './markLit.ts';
import type { Place } from '../../base/draw/Place.ts';
import type { MapFacts } from '../../panels/canvas/facts/readMap.ts';
import type { StillMapFacts } from './readStillMap.ts';

/** What a picture of the map is about. */
interface MapSubject extends Pick<Emphasis, 'light' | 'hop'> {
  readonly marks: MapMarks;
  readonly isInFocus: ((pod: PodRow) => boolean) | undefined;
  /** Remarks below the picture name its programs. */
  readonly hasRemarks: boolean;
  readonly foldsControlPlane: boolean;
  /** Its host can give it a larger box. */
  readonly canGrow: boolean;
}

/** The rows that an open rule takes in a tank. */
const RULE_ROWS = 2;
/** So many workers stay as long as the picture's host can make space for them. */
const WORKERS_KEPT = 12;
/** The names in `light` that are in the control plane. */
const OF_CONTROL_PLANE = /^(control-plane|etcd|kube-(apiserver|scheduler|controller-manager))$/;
const NO_MACHINES = { controlPlanes: [{ name: 'cp-1' }], workers: [] };

const podsOn = ({ machines }: MapFacts, name: string): PodRow[] =>
  (machines[name]?.pods ?? []).map(({ row }) => row);

function rowsIn({ name, fittings }: MachineInput, map: MapFacts, marks: MapMarks): number {
  const { deleted, ruling } = marks;
  const pods = podsOn(map, name);
  const gone = deleted.filter(
    ({ node, uid }) => node === `Node/${name}` && !pods.some((pod) => pod.uid === uid),
  );
  const shown = pods.filter(isAlwaysShown).length + gone.length + (ruling ? RULE_ROWS : 0);
  return Math.max(1, shown) + (fittings ? fittings.lids + Math.min(3, 3 * fittings.disks) : 0);
}

/** Returns the names of the machines and zones that a picture points at. */
function pointedAt({ light, hop, marks }: MapSubject, { machines }: MapFacts) {
  const ends = hop?.pairs.flatMap(({ from, to }) => [from, to]) ?? [];
  const keys = [...light, marks.ruling?.place ?? '', ...marks.deleted.map((p) => p.node)];
  return new Set([
    ...[...ends, ...light].map(machineOf),
    ...light,
    ...keys.flatMap((key) => (key.startsWith('Node/') ? parseKey(key).name : [])),
    ...Object.keys(machines).filter((name) => machines[name]!.selected !== ''),
  ]);
}

/** Returns what a picture of the map has to show, apart from docked rules. */
export function mapDemand(
  { map, shelf, details }: StillMapFacts,
  subject: MapSubject,
  place: Place,
): Omit<MapDemand, 'dock'> {
  const { light, hop, marks, isInFocus, hasRemarks } = subject;
  const all = Object.values(map.machines);
  const machines = machineInputs(
    all.map(({ node }) => node!),
    NO_MACHINES,
    all.flatMap(({ volumes }) => volumes),
  );
  const workers = machines.filter(({ controlPlane }) => !controlPlane);
  const masters = machines.filter(({ controlPlane }) => controlPlane).map(({ name }) => name);
  const pointed = pointedAt(subject, map);
  const isLost = (name: string): boolean => {
    const node = map.machines[name]?.node;
    return node?.status !== 'Ready' || !node.powered;
  };
  const shownOn = (name: string): PodRow[] => podsOn(map, name).filter(isAlwaysShown);
  const signs: ((machine: MachineInput) => boolean)[] = [
    ({ name }) => pointed.has(name),
    ({ name }) => isInFocus !== undefined && shownOn(name).some(isInFocus),
    ({ name, zone = '' }) => isLost(name) || (zone !== '' && pointed.has(zone)),
    ({ name }) => shownOn(name).length > 0,
    () => true,
  ];
  const guests = masters.some((name) => podsOn(map, name).some(isGuest));
  const places = new Set(workers.flatMap(({ name, zone }) => [name, zone]));
  const isProgram = (name: string): boolean => !name.includes('/') && !places.has(name);
  const namesProgram = hasRemarks || hop !== undefined || light.some(isProgram);
  const isLit = place.dropsUnlit ? light.some((name) => OF_CONTROL_PLANE.test(name)) : namesProgram;
  const hasFailure = (name: string): boolean =>
    isLost(name) ||
    Object.values(map.machines[name]!.programs).some(({ state }) => state === 'down');
  const isNeeded =
    isLit ||
    guests ||
    workers.length === 0 ||
    masters.some((name) => pointed.has(name) || hasFailure(name));
  // A rule and what it counted need the space.
  const isFolded = subject.foldsControlPlane || (marks.ruling !== undefined && !namesProgram);
  return {
    machines,
    details,
    guests,
    ranked: [...new Set(signs.flatMap((sign) => workers.filter(sign)))].map(({ name }) => name),
    workersLeast: subject.canGrow ? WORKERS_KEPT : 1,
    rows: Math.max(0, ...workers.map((worker) => rowsIn(worker, map, marks))),
    hasShelf: details || (shelf !== undefined && shelf.selected in shelf.objects),
    controlPlane: isFolded ? 'folded' : isNeeded ? 'needed' : 'unrelated',
  };
}
