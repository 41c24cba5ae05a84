import { use } from 'react';
import { parseKey } from '../../../protocol/keys.ts';
import type { PodRow } from '../../../protocol/rows.ts';
import { OnCramped } from '../../base/draw/useFit.ts';
import { PicturePlace } from '../../base/draw/Place.ts';
import type { MachineInput } from '../../base/graph/MachineInput.ts';
import { useCluster } from '../../base/stores/clusterStore.ts';
import type { ClusterView } from '../../base/stores/ClusterView.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { machineOf } from '../../base/story/actors.ts';
import { localVolumes } from '../../panels/canvas/localDisks.ts';
import { machineInputs } from '../../panels/canvas/machineInputs.ts';
import type { MapMarks } from '../../panels/canvas/rules/mapMarks.ts';
import { hasGuests, isAlwaysShown } from '../../panels/canvas/shownPods.ts';
import { ControlPlaneFolded } from '../../panels/canvas/useLayout.ts';
import type { MapDemand } from './fitMap.ts';
import type { Emphasis } from './markLit.ts';

/** What a picture of the map is about. */
interface MapSubject extends Pick<Emphasis, 'light' | 'hop'> {
  readonly marks: MapMarks;
  readonly isSubject: ((pod: PodRow) => boolean) | undefined;
  /** Remarks below the picture name its programs. */
  readonly hasRemarks: boolean;
}

/** The rows that an open rule takes in a tank. */
const RULE_ROWS = 2;
/** So many workers stay as long as the picture's host can make room for them. */
const WORKERS_KEPT = 12;
/** The names in `light` that are in the control plane. */
const OF_CONTROL_PLANE = /^(control-plane|etcd|kube-(apiserver|scheduler|controller-manager))$/;
const NO_MACHINES = { controlPlanes: [{ name: 'cp-1' }], workers: [] };

const podsOn = (cluster: ClusterView, name: string): PodRow[] =>
  (cluster.podsOn[name] ?? []).map((uid) => cluster.pods.get(uid)!).filter(isAlwaysShown);

function rowsIn({ name, fittings }: MachineInput, cluster: ClusterView, marks: MapMarks): number {
  const { deleted, ruling } = marks;
  const gone = deleted.filter(({ node, uid }) => node === `Node/${name}` && !cluster.pods.get(uid));
  const shown = podsOn(cluster, name).length + gone.length + (ruling ? RULE_ROWS : 0);
  return Math.max(1, shown) + (fittings ? fittings.lids + Math.min(3, 3 * fittings.disks) : 0);
}

/** Returns the names of the machines and zones that a picture points at. */
function pointedAt({ light, hop, marks }: MapSubject, cluster: ClusterView, selected: string) {
  const ends = hop?.pairs.flatMap(({ from, to }) => [from, to]) ?? [];
  const keys = [selected, ...light, marks.ruling?.place ?? '', ...marks.deleted.map((p) => p.node)];
  return new Set([
    ...[...ends, selected, ...light].map(machineOf),
    ...light,
    ...keys.flatMap((key) => (key.startsWith('Node/') ? parseKey(key).name : [])),
    cluster.pods.get(selected)?.node,
  ]);
}

/** Returns what the map of the picture's cluster has to show, apart from docked rules. */
export function useMapDemand(subject: MapSubject): Omit<MapDemand, 'dock'> {
  const { light, hop, marks, isSubject, hasRemarks } = subject;
  const { details, selected } = useView();
  const cluster = useCluster();
  const machines = machineInputs(Object.values(cluster.nodes), NO_MACHINES, localVolumes(cluster));
  const workers = machines.filter(({ controlPlane }) => !controlPlane);
  const pointed = pointedAt(subject, cluster, selected);
  const isLost = (name: string): boolean =>
    cluster.nodes[name]?.status !== 'Ready' || !cluster.nodes[name].powered;
  const signs: ((machine: MachineInput) => boolean)[] = [
    ({ name }) => pointed.has(name),
    ({ name }) => isSubject !== undefined && podsOn(cluster, name).some(isSubject),
    ({ name, zone }) => isLost(name) || (zone !== '' && pointed.has(zone)),
    ({ name }) => podsOn(cluster, name).length > 0,
    () => true,
  ];
  const guests = hasGuests(cluster);
  const places = new Set(workers.flatMap(({ name, zone }) => [name, zone]));
  const isProgram = (name: string): boolean => !name.includes('/') && !places.has(name);
  const namesProgram = hasRemarks || hop !== undefined || light.some(isProgram);
  const isLit = use(PicturePlace).dropsUnlit
    ? light.some((name) => OF_CONTROL_PLANE.test(name))
    : namesProgram;
  const isNeeded =
    isLit ||
    guests ||
    workers.length === 0 ||
    Object.values(cluster.components).some(
      ({ machine, state }) => state === 'down' && cluster.nodes[machine]?.controlPlane,
    ) ||
    machines.some(({ name, controlPlane }) => controlPlane && (pointed.has(name) || isLost(name)));
  // A rule and what it counted need the room.
  const isFolded = use(ControlPlaneFolded) || (marks.ruling !== undefined && !namesProgram);
  return {
    machines,
    details,
    guests,
    ranked: [...new Set(signs.flatMap((sign) => workers.filter(sign)))].map(({ name }) => name),
    workersLeast: use(OnCramped) ? WORKERS_KEPT : 1,
    rows: Math.max(0, ...workers.map((worker) => rowsIn(worker, cluster, marks))),
    hasShelf: selected in cluster.objects || details,
    controlPlane: isFolded ? 'folded' : isNeeded ? 'needed' : 'unrelated',
  };
}
