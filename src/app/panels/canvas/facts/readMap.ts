import type { ComponentRow, NodeRow, ObjectRow, PodRow } from '../../../../protocol/rows.ts';
import { quorumOf } from '../../../base/graph/componentMark.ts';
import { lacksNode, newestOfMixed, unwired } from '../../../base/graph/joining.ts';
import type { WorkloadLabels } from '../../../base/graph/WorkloadLabel.ts';
import { groupedBy } from '../../../../engine/sim/groupedBy.ts';
import { type ClusterView, emptyCluster } from '../../../base/stores/ClusterView.ts';
import { labelWorkloads } from '../../../base/stores/labelWorkloads.ts';
import { sameRow } from '../../../base/stores/patchRecord.ts';
import type { PodTable } from '../../../base/stores/PodTable.ts';
import { podVersion } from '../../../base/stores/podVersion.ts';
import { runningModes } from '../../../base/stores/runningModes.ts';
import { machineOf } from '../../../base/story/actors.ts';
import type { Hop } from '../../../base/story/Hop.ts';
import { isFaultOn } from '../faultSubject.ts';
import { localVolumes, volumesOn } from '../localDisks.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import type { KubeadmAction } from '../../../../engine/api/KubeadmCall.ts';

/** A Pod on the map. */
export interface PodFacts {
  readonly row: PodRow;
  /** Is set while its workload has old Pods. */
  readonly version: 'old' | 'new' | '';
  /** It is not in kubectl's namespace. */
  readonly isForeign: boolean;
}

/** A program on a machine, such as etcd or the kubelet. */
export interface ProgramFacts extends Pick<ComponentRow, 'state' | 'symptom' | 'version'> {
  /** A kube-proxy's mode, if the nodes have different ones, or else ''. */
  readonly mode: string;
  /** Only with Details, and only in the control plane. */
  readonly counters:
    | { readonly [Name in 'raft' | 'serves' | 'detail']: ComponentRow[Name] }
    | undefined;
}

/** A machine with what runs on it. */
export interface MachineFacts {
  /** Undefined until the cluster has answered. */
  readonly node: NodeRow | undefined;
  /** The cluster runs, but has no Node for it. */
  readonly lacksNode: boolean;
  /** By the name of the binary. */
  readonly programs: Readonly<Record<string, ProgramFacts>>;
  readonly pods: readonly PodFacts[];
  /** The volumes on its disk. */
  readonly volumes: readonly ObjectRow[];
  /** The id of the machine, program or Pod that is selected here, or ''. */
  readonly selected: string;
  /** The story begins with a fault on it. */
  readonly isAtFault: boolean;
  /** The terminal is logged in to it. */
  readonly isLoggedIn: boolean;
  readonly kubeadm: NodeRow['kubeadm'];
}

/** What the drawing of every machine needs to know about the rest of the cluster. */
export interface CommonFacts {
  /** Changes with a jump in time, which no Pod fades out for. */
  readonly epoch: number;
  readonly labels: WorkloadLabels;
  /** The newest version before and during an upgrade, or else ''. */
  readonly newestVersion: string;
  readonly quorum: ReturnType<typeof quorumOf>;
  /** The Pods for which the scheduler has found no node. */
  readonly refused: readonly PodRow[];
  /** Only this namespace is drawn; '' for all. */
  readonly namespace: string;
  /** The cluster's own Pods are never folded. */
  readonly system: boolean;
  /** A node's labels, taints and countdown could answer a question that is open. */
  readonly hidesCauses: boolean;
}

/** All that the map shows of a cluster, in any place. */
export interface MapFacts {
  readonly machines: Readonly<Record<string, MachineFacts>>;
  readonly common: CommonFacts;
  /** The Pods without a node, and the uid of the selected one or ''. */
  readonly waiting: Pick<MachineFacts, 'pods' | 'selected'>;
  /** The ids of the programs that kubeadm has not connected yet. */
  readonly unwired: readonly string[];
  readonly hidesSymptoms: boolean;
}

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

const byMachine = new WeakMap<object, ReadonlyMap<string, readonly ComponentRow[]>>();

function programsOn(name: string, { components }: ClusterView): readonly ComponentRow[] {
  if (!byMachine.has(components))
    byMachine.set(
      components,
      groupedBy(Object.values(components), ({ machine }) => machine),
    );
  return byMachine.get(components)!.get(name) ?? [];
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

function readMachine(
  name: string,
  cluster: ClusterView,
  choices: MapChoices,
  was?: MachineFacts,
): MachineFacts {
  const node = cluster.nodes[name];
  const programs: Record<string, ProgramFacts> = {};
  for (const row of programsOn(name, cluster))
    programs[row.binary] = kept(was?.programs[row.binary], readProgram(row, cluster, choices));
  const hasPods = !choices.omitsPods || node?.controlPlane;
  return {
    node,
    lacksNode: lacksNode(cluster, name),
    programs,
    pods: kept(was?.pods, hasPods ? readPods(name, cluster, choices) : []),
    volumes: volumesOn(name, localVolumes(cluster)),
    selected: machineWith(choices.selected, cluster) === name ? choices.selected : '',
    isAtFault: isFaultOn(choices.fault, name),
    isLoggedIn: choices.login === name,
    kubeadm: node && readKubeadm(node, choices.lit),
  };
}

/** A machine of the outline that is drawn while the cluster starts. */
export const EXPECTED_MACHINE = readMachine('expected', emptyCluster(), {
  selected: '',
  details: false,
  namespace: '',
  system: false,
  hidesCauses: false,
});

/** Reads the facts of the map. Whatever has not changed since the `earlier` reading keeps its identity. */
export function readMap(cluster: ClusterView, choices: MapChoices, earlier?: MapFacts): MapFacts {
  const { selected, namespace, system, hidesCauses, hidesSymptoms = false } = choices;
  const machines: Record<string, MachineFacts> = {};
  for (const name of cluster.machines) {
    const was = earlier?.machines[name];
    machines[name] = kept(was, readMachine(name, cluster, choices, was));
  }
  const waiting = readPods('', cluster, choices);
  // Without the workers' Pods, only the few on the control plane need labels.
  const labels = choices.omitsPods
    ? labelWorkloads(
        Object.values(machines).flatMap(({ pods }) => pods.map(({ row }) => row)),
        earlier?.common.labels,
      )
    : readLabels(cluster.pods, earlier?.common.labels);
  // `kept` cannot look into a Map.
  const comparable = labels === earlier?.common.labels ? earlier : undefined;
  return kept(comparable, {
    machines: kept(earlier?.machines, machines),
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
