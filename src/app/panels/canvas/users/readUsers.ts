import { proxyOn } from '../../../base/stores/runningModes.ts';
import { CONTROL_PLANE_TARGET } from '../../../../engine/api/machines.ts';
import { parseKey } from '../../../../protocol/keys.ts';
import type { ComponentRow, NodeRow, PodRow } from '../../../../protocol/rows.ts';
import type { Stream, Streams } from '../../../../protocol/streams.ts';
import { withoutQuorum } from '../../../base/graph/componentMark.ts';
import type { WorkloadLabel, WorkloadLabels } from '../../../base/graph/WorkloadLabel.ts';
import { workloadKey } from '../../../base/graph/WorkloadLabel.ts';
import { groupedBy } from '../../../../engine/sim/groupedBy.ts';
import type { ClusterView } from '../../../base/stores/ClusterView.ts';
import { isSwitchedOn } from '../../../base/stores/isSwitchedOn.ts';
import { isSystem } from '../../../base/stores/isSystem.ts';
import { labelWorkloads } from '../../../base/stores/labelWorkloads.ts';
import { letterOf } from '../../../base/stores/workloads.ts';
import { type CallGraph, chooseRows } from './chooseRows.ts';

export const CORE_DNS = 'kube-system/coredns';

const PROGRAMS = ['etcd', 'kube-apiserver', 'kube-scheduler', 'kube-controller-manager'] as const;
const WORKLOAD_KINDS = new Set(['Deployment', 'StatefulSet', 'DaemonSet']);

/** A node that runs the user's Pods, or lets their requests in. */
export interface UsersNode {
  readonly row: NodeRow;
  /** The part of its CPU that is in use, 0 to 1. */
  readonly cpu: number;
  readonly kubelet: ComponentRow['state'] | undefined;
  /** kube-proxy or the eBPF agent. */
  readonly proxy: Pick<ComponentRow, 'binary' | 'state'> | undefined;
  /** That of its kernel's rules or maps, or ''. */
  readonly mode: string;
}

export interface UsersWorkload {
  /** `shop/web` */
  readonly key: string;
  /** `Deployment/shop/web` */
  readonly object: string;
  readonly namespace: string;
  readonly label: WorkloadLabel;
  readonly ready: number;
  readonly wanted: number;
  readonly pods: readonly PodRow[];
}

export interface ControlPlaneFacts {
  readonly machines: readonly NodeRow[];
  /** How many instances of each program work. */
  readonly programs: readonly { readonly binary: (typeof PROGRAMS)[number]; readonly up: number }[];
  /** Nothing can be read or changed through the API. */
  readonly isDown: boolean;
  /** Its programs are listed. */
  readonly isOpen: boolean;
}

/** What the user or a slide has chosen. */
export interface UsersChoices {
  /** The key of a workload's object, or ''. */
  readonly chosen: string;
  /** The id of what the inspector shows, or ''. */
  readonly selected: string;
  readonly details: boolean;
}

/** All that the map shows while users send requests. */
export interface UsersFacts extends Streams, Pick<UsersChoices, 'selected'> {
  /** The `key` of the chosen workload, or ''. */
  readonly chosen: string;
  readonly nodes: readonly UsersNode[];
  /** From the lowest row up. */
  readonly rows: readonly UsersWorkload[];
  readonly others: readonly UsersWorkload[];
  readonly controlPlane: ControlPlaneFacts;
  /** Is undefined in a cluster without CoreDNS. */
  readonly dns: UsersWorkload | undefined;
  /** The zones and the control plane that are switched off, as the targets of their faults. */
  readonly off: readonly string[];
  readonly calls: CallGraph;
  readonly labels: WorkloadLabels;
}

/** Returns the calls of the streams. Earlier ones stay, so that an outage removes no rows above it. */
function readCalls({ streams, client }: Streams, earlier: CallGraph, labels: WorkloadLabels) {
  const now = streams.map(({ from, to }) => [from.workload, to.workload] as const);
  const pairs = [...now, ...(client ? [['', client.workload] as const] : [])];
  const hasEntry = pairs.some(([from, to]) => from === '' && to !== '');
  for (const [from, called] of Object.entries(earlier))
    if (from !== '' || !hasEntry)
      for (const to of called) if (to !== CORE_DNS && labels.has(to)) pairs.push([from, to]);
  const byCaller = groupedBy(
    pairs.filter(([, to]) => to !== ''),
    ([from]) => from,
  );
  return Object.fromEntries(
    [...byCaller].map(([from, own]) => [from, [...new Set(own.map(([, to]) => to))].sort()]),
  );
}

function workloadReader(cluster: ClusterView, labels: WorkloadLabels) {
  const running = [...cluster.pods.values()].filter((pod) => !pod.hasEnded);
  const podsOf = groupedBy(running, workloadKey);
  const objects = Object.values(cluster.objects).filter(({ kind }) => WORKLOAD_KINDS.has(kind));
  const counts = new Map(objects.map((o) => [`${o.namespace}/${o.name}`, o]));
  const read = (key: string): UsersWorkload => {
    const [namespace = '', own = ''] = key.split('/');
    const pods = podsOf.get(key) ?? [];
    const name = key === CORE_DNS ? 'CoreDNS' : own;
    const plain = { name, short: name, letters: letterOf(name), names: [name] };
    // A Pod on a lost node keeps the last status that its kubelet reported.
    const ready = pods.filter(
      (pod) => pod.class === 'good' && cluster.nodes[pod.node]?.status === 'Ready',
    ).length;
    const { wanted = pods.length, kind = 'Pod' } = counts.get(key) ?? {};
    const label = (key !== CORE_DNS && labels.get(key)) || plain;
    return { key, object: `${kind}/${key}`, namespace, label, ready, wanted, pods };
  };
  return { read, keys: [...podsOf.keys()].sort(), exists: (key: string) => counts.has(key) };
}

function readControlPlane({ nodes, components }: ClusterView, details: boolean): ControlPlaneFacts {
  const working = Object.values(components).filter((c) => c.state !== 'down' && !c.symptom);
  const programs = PROGRAMS.map((binary) => ({
    binary,
    up: working.filter((c) => c.binary === binary).length,
  }));
  const machines = Object.values(nodes).filter((node) => node.controlPlane);
  const hasApi = working.some(({ binary }) => binary === 'kube-apiserver');
  const isOpen = details || programs.some(({ up }) => up < machines.length);
  return { machines, programs, isDown: !hasApi || withoutQuorum(components), isOpen };
}

function readNodes(cluster: ClusterView, { cpu, modes, streams }: Streams): UsersNode[] {
  const { nodes, components, pods } = cluster;
  const used = new Set([
    ...[...pods.values()].flatMap(({ namespace, node }) => (isSystem(namespace) ? [] : node)),
    ...streams.map(({ from }) => from.node),
  ]);
  return Object.values(nodes)
    .filter(({ name, controlPlane, joined }) => used.has(name) || (joined && !controlPlane))
    .map((row) => {
      const proxy = proxyOn(cluster, row.name);
      const kubelet = components[`${row.name}/kubelet`]?.state;
      const mode = modes[row.name] ?? '';
      return { row, cpu: cpu[row.name] ?? 0, kubelet, proxy, mode };
    });
}

/** Returns the workload in whose row a stream's requests have failed; '' if they reached none. */
export const failsAt = ({ from, to }: Stream): string => to.workload || from.workload;

/** Reads the facts of the map with users. */
export function readUsers(
  cluster: ClusterView,
  traffic: Streams,
  { chosen: object, selected, details }: UsersChoices,
  earlier?: UsersFacts,
): UsersFacts {
  const { streams, queues } = traffic;
  const labels = labelWorkloads(cluster.pods.values(), earlier?.labels);
  const calls = readCalls(traffic, earlier?.calls ?? {}, labels);
  const { read, keys, exists } = workloadReader(cluster, labels);
  const wanted = parseKey(object).fullName;
  const chosen = labels.has(wanted) || exists(wanted) ? wanted : '';
  const failing = [
    ...streams.flatMap((stream) => (stream.endings.length > 0 ? failsAt(stream) : [])),
    ...Object.keys(queues).flatMap((uid) => {
      const pod = cluster.pods.get(uid);
      return pod ? workloadKey(pod) : [];
    }),
  ];
  const rows = chooseRows(calls, chosen, failing);
  const zones = new Set(Object.values(cluster.nodes).map(({ zone }) => `zone=${zone}`));
  const others = keys.filter((key) => !rows.includes(key)).map(read);
  return {
    ...traffic,
    nodes: readNodes(cluster, traffic),
    rows: rows.map(read),
    others: others.filter(({ namespace }) => !isSystem(namespace)),
    controlPlane: readControlPlane(cluster, details),
    dns: exists(CORE_DNS) ? read(CORE_DNS) : undefined,
    off: [CONTROL_PLANE_TARGET, ...zones].filter((target) => !isSwitchedOn(cluster, target)),
    calls,
    labels,
    chosen,
    selected,
  };
}
