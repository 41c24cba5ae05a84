import type { ComponentRow, NodeRow } from '../../../../protocol/rows.ts';
import { quorumOf } from '../../../base/graph/componentMark.ts';
import { lacksNode, newestOfMixed, unwired } from '../../../base/graph/joining.ts';
import type { WorkloadLabels } from '../../../base/graph/WorkloadLabel.ts';
import { groupedBy } from '../../../base/kit/groupedBy.ts';
import type { ClusterView } from '../../../base/stores/ClusterView.ts';
import { labelWorkloads } from '../../../base/stores/labelWorkloads.ts';
import { sameRow } from '../../../base/stores/patchRecord.ts';
import type { PodTable } from '../../../base/stores/PodTable.ts';
import { podVersion } from '../../../base/stores/podVersion.ts';
import { runningModes } from '../../../base/stores/runningModes.ts';
import { machineOf } from '../../../base/story/actors.ts';
import type { Hop } from '../../../base/story/Hop.ts';
import { isFaultOn } from '../faultSubject.ts';
import { localVolumes, volumesOn } from '../localDisks.ts';
import type { CommonFacts, MachineFacts, MapFacts, PodFacts, ProgramFacts } from './MapFacts.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import type { KubeadmAction } from '../../../../engine/api/KubeadmCall.ts';

/** What the user or a slide has chosen, and what else decides about the map besides the cluster. */
export interface MapChoices extends Pick<CommonFacts, 'namespace' | 'system' | 'hidesCauses'> {
  readonly selected: string;
  readonly details: boolean;
  /** The namespace that kubectl uses. */
  readonly home?: string;
  /** The machine that the terminal is logged in to. */
  readonly login?: string | undefined;
  /** The fault with which the story begins, and the step that it has reached. */
  readonly fault?: Hop | undefined;
  readonly lit?: Hop | undefined;
  readonly hidesSymptoms?: boolean;
  /** The Pods on nodes are left out, because hundreds of them are painted on a canvas. */
  readonly omitsPods?: boolean;
  /** Earlier rows to take the counters from, so that they do not change in every frame. */
  readonly counted?: ClusterView['components'] | undefined;
}

/** Returns the earlier facts if the new ones are equal, so that React skips their drawing. */
function kept<T extends object>(earlier: T | undefined, facts: T): T {
  return sameRow(earlier, facts) ? earlier! : facts;
}

const labelled = new WeakMap<PodTable, WorkloadLabels>();

/** Returns the labels of the whole cluster's workloads, so that they are the same on every node. */
function readLabels(pods: PodTable, earlier: WorkloadLabels | undefined): WorkloadLabels {
  if (!labelled.has(pods)) labelled.set(pods, labelWorkloads(pods.values(), earlier));
  return labelled.get(pods)!;
}

/** Returns a node's Pods in the order of their arrival. Those without a node are under ''. */
function readPods(node: string, cluster: ClusterView, choices: MapChoices): PodFacts[] {
  const { home = 'default', hidesCauses } = choices;
  return (cluster.podsOn[node] ?? []).map((uid) => {
    const row = cluster.pods.get(uid)!;
    return {
      row: hidesCauses && row.note !== '' ? { ...row, note: '' } : row,
      version: podVersion(row, cluster.objects),
      isForeign: row.namespace !== home,
    };
  });
}

function readProgram(row: ComponentRow, cluster: ClusterView, choices: MapChoices): ProgramFacts {
  const { id, binary, state, symptom, version } = row;
  const earlier = choices.counted?.[id];
  const { raft, serves, detail } = earlier?.state === state ? earlier : row;
  const counts = choices.details && (binary === 'etcd' || binary === 'kube-apiserver');
  return {
    state,
    symptom,
    version,
    mode: binary === 'kube-proxy' && runningModes(cluster).includes(',') ? row.detail : '',
    counters: counts && state !== 'down' ? { raft, serves, detail } : undefined,
  };
}

/** Returns a machine's run of kubeadm. Rows follow their captions, so the lit phase counts as begun. */
function readKubeadm({ name, kubeadm }: NodeRow, lit: Hop | undefined): NodeRow['kubeadm'] {
  if (lit?.verb !== 'KubeadmPhase' || machineOf(lit.from) !== name) return kubeadm;
  const [action, ...path] = lit.object.split('/');
  const phase = path.join('/');
  const phases = kubeadm && kubeadm.action === action ? kubeadm.phases : [];
  if (phases.includes(phase)) return kubeadm;
  return { action: action as KubeadmAction, phases: [...phases, phase], state: 'running' };
}

/** Returns the name of the machine that has the selected thing, or '' for a Pod without a node. */
function machineWith(selected: string, { pods, components }: ClusterView): string | undefined {
  if (selected.startsWith('Node/')) return parseKey(selected).name;
  return pods.get(selected)?.node ?? components[selected]?.machine;
}

function readMachines(
  cluster: ClusterView,
  choices: MapChoices,
  earlier: MapFacts['machines'] = {},
) {
  const rows = groupedBy(Object.values(cluster.components), ({ machine }) => machine);
  const volumes = localVolumes(cluster);
  const chosen = machineWith(choices.selected, cluster);
  const machines: Record<string, MachineFacts> = {};
  for (const node of Object.values(cluster.nodes)) {
    const { name } = node;
    const was = earlier[name];
    const programs: Record<string, ProgramFacts> = {};
    for (const row of rows.get(name) ?? [])
      programs[row.binary] = kept(was?.programs[row.binary], readProgram(row, cluster, choices));
    machines[name] = kept(was, {
      node,
      lacksNode: lacksNode(cluster, name),
      programs,
      pods: kept(
        was?.pods,
        choices.omitsPods && !node.controlPlane ? [] : readPods(name, cluster, choices),
      ),
      volumes: volumesOn(name, volumes),
      selected: chosen === name ? choices.selected : '',
      isAtFault: isFaultOn(choices.fault, name),
      isLoggedIn: choices.login === name,
      kubeadm: readKubeadm(node, choices.lit),
    });
  }
  return kept(earlier, machines);
}

/** Reads the facts of the map. Whatever has not changed since the `earlier` reading keeps its identity. */
export function readMap(cluster: ClusterView, choices: MapChoices, earlier?: MapFacts): MapFacts {
  const { selected, namespace, system, hidesCauses, hidesSymptoms = false } = choices;
  const waiting = readPods('', cluster, choices);
  const labels = readLabels(cluster.pods, earlier?.common.labels);
  // `kept` cannot look into a Map.
  const comparable = labels === earlier?.common.labels ? earlier : undefined;
  return kept(comparable, {
    machines: readMachines(cluster, choices, earlier?.machines),
    common: kept(comparable?.common, {
      epoch: cluster.epoch,
      labels,
      newestVersion: newestOfMixed(cluster),
      quorum: kept(earlier?.common.quorum, quorumOf(cluster.components)),
      refused: choices.omitsPods
        ? []
        : waiting.flatMap(({ row }) => (row.note.startsWith('0/') ? row : [])),
      namespace,
      system,
      hidesCauses,
    }),
    waiting: kept(earlier?.waiting, {
      pods: waiting,
      selected: machineWith(selected, cluster) === '' ? selected : '',
    }),
    unwired: unwired(cluster),
    hidesSymptoms,
  });
}
