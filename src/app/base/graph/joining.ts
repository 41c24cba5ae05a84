import { isOld } from '../../../engine/api/oldNumbers.ts';
import type { ComponentRow, NodeRow } from '../../../protocol/rows.ts';

interface Rows {
  readonly nodes: Readonly<Record<string, NodeRow>>;
  readonly components: Readonly<Record<string, ComponentRow>>;
}

/** Returns whether a machine is outside of the cluster: before it joins, and after a reset. */
export function isAside(n: NodeRow): boolean {
  return n.prepared === true || (!n.joined && !n.controlPlane && n.kubeadm !== undefined);
}

/** Returns whether a running cluster has no Node for one of its machines, as after `kubectl delete node`. */
export function lacksNode({ nodes }: Pick<Rows, 'nodes'>, name: string): boolean {
  const node = nodes[name];
  if (node?.status !== 'Absent' || isUnfinished(node)) return false;
  return Object.values(nodes).some(({ status }) => status === 'Ready');
}

/** Returns whether kubeadm has not finished making a machine a node. */
export function isUnfinished(n: NodeRow): boolean {
  return isAside(n) || (n.kubeadm?.state === 'running' && n.kubeadm.action !== 'upgrade');
}

/** Returns the stations that have no line yet, on the machines that kubeadm wires in or out. */
export function unwired({ nodes, components }: Rows): readonly string[] {
  return Object.values(nodes).flatMap((n) => {
    if (!n.prepared && (n.kubeadm?.action ?? 'upgrade') === 'upgrade') return [];
    const isDown = (binary: string): boolean =>
      (components[`${n.name}/${binary}`]?.state ?? 'down') === 'down';
    const programs = isUnfinished(n) ? ['kubelet', 'etcd', 'kube-apiserver'].filter(isDown) : [];
    const lacksNetwork = isAside(n) || (n.status !== 'Ready' && n.powered && isDown('overlay-cni'));
    return [...programs, ...(lacksNetwork ? ['cni'] : [])].map((binary) => `${n.name}/${binary}`);
  });
}

const known = new WeakMap<object, readonly string[]>();

function versionsIn(rows: Readonly<Record<string, NodeRow | ComponentRow>>): readonly string[] {
  let found = known.get(rows);
  if (!found) {
    found = [...new Set(Object.values(rows).flatMap((row) => row.version || []))];
    known.set(rows, found);
  }
  return found;
}

/** Returns the newest version among kubelets and the control plane while they differ or are old, and else ''. */
export function newestOfMixed({ nodes, components }: Rows): string {
  const all = [...new Set([...versionsIn(nodes), ...versionsIn(components)])];
  if (all.length < 2 && !all.some(isOld)) return '';
  return all.sort((a, b) => a.localeCompare(b, 'en', { numeric: true })).at(-1)!;
}
