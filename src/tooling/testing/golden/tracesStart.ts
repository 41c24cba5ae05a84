import type { MachineConfig } from '../../../engine/api/ClusterConfig.ts';
import type { RecordedNode, TraceRecording } from './tracesFormat.ts';

/** Taints that the node controller sets. */
const HARD = 'node.kubernetes.io/';

/** Machines that a step starts later and that the recording's node list does not hold. */
export function lateMachines(r: TraceRecording): readonly RecordedNode[] {
  const known = new Set(r.nodes.map((n) => n.name));
  const names = new Set(r.steps.map((s) => s['start-node']).filter((n) => n !== undefined));
  return [...names]
    .filter((n) => !known.has(n))
    .map((name) => {
      const made = r.timeline.find((c) => c.kind === 'Node' && c.name === name && c.object);
      const node = (made?.object ?? {}) as { metadata?: { labels?: Record<string, string> } };
      const images = r.nodes.at(-1)?.images ?? [];
      const allocatable = r.nodes[0]!.allocatable;
      return { name, labels: node.metadata?.labels ?? {}, taints: [], allocatable, images };
    });
}

/** Returns the machine of a recording's node with this index. */
export function machineOf(n: RecordedNode, i: number): MachineConfig {
  return {
    name: n.name,
    ip: `172.18.0.${i + 2}`,
    cpu: n.allocatable['cpu'] ?? '4',
    memory: n.allocatable['memory'] ?? '8Gi',
    evictionHard: false,
    labels: n.labels,
    taints: n.taints.filter((t) => !t.key.startsWith(HARD)),
    images: n.images,
  };
}

/** Returns the nodes whose kubelet is dead at the start. */
export function downNodes({ nodes }: TraceRecording): readonly RecordedNode[] {
  return nodes.filter((n) => n.taints.some((t) => t.key.endsWith('unreachable')));
}

/** Returns whether the namespace is created only after the recording's clock has started. */
export function showsNamespace({ timeline, namespace }: TraceRecording): boolean {
  return timeline.some((c) => c.kind === 'Namespace' && c.type === 'ADDED' && c.name === namespace);
}
