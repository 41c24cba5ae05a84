import { useMemo } from 'react';
import type { LabQuestion } from '../../../protocol/labQuestion.ts';
import type { Hindrance } from './hindrance.ts';
import { hindrances } from './hindrance.ts';
import { useCluster } from '../../stores/clusterStore.ts';

/** Sorts system objects last. */
function ownLast(x: string, y: string): number {
  const system = (s: string): number =>
    s.startsWith('kube-system/') || s === 'default/kubernetes' ? 1 : 0;
  return system(x) - system(y) || (x < y ? -1 : 1);
}

/** Returns the clients: running Pods with their own address, machines, and an external one. */
export function useClients(): readonly string[] {
  const pods = useCluster((s) => s.pods);
  const nodes = useCluster((s) => s.nodes);
  const machines = useCluster((s) => s.machines);
  return useMemo(() => {
    const inPods = [...pods.values()]
      .filter((p) => p.class === 'good' && p.ip !== '' && p.ip !== nodes[p.node]?.ip)
      .map((p) => `${p.namespace}/${p.name}`)
      .sort(ownLast);
    return [...inPods, ...machines, OUTSIDE];
  }, [pods, nodes, machines]);
}

/** Names the external client, among Pods (`default/shell`) and machines (`worker-1`). */
export const OUTSIDE = 'outside';

/** The sender of this name. */
export function senderOf(name: string): LabQuestion['from'] {
  if (name === OUTSIDE) return { at: 'outside' };
  return { at: name.includes('/') ? 'pod' : 'node', name };
}

/** Returns the key of a sender's Pod or Node. */
export function senderKey(name: string): string {
  if (name === '' || name === OUTSIDE) return '';
  return `${name.includes('/') ? 'Pod' : 'Node'}/${name}`;
}

const ADDRESSES: Readonly<Record<string, readonly LabQuestion['by'][]>> = {
  NodePort: ['clusterIP', 'nodePort'],
  LoadBalancer: ['clusterIP', 'nodePort', 'loadBalancer'],
};

/** A Service by one of its addresses: `default/web nodePort`. */
export function addressOf(target: string): Pick<LabQuestion, 'to' | 'by'> {
  const [to = '', by = 'clusterIP'] = target.split(' ');
  return { to, by: by as LabQuestion['by'] };
}

/** What keeps Services from being shown, by `default/web`. */
export function useHindrances(): ReadonlyMap<string, Hindrance> {
  const objects = useCluster((s) => s.objects);
  return useMemo(() => hindrances(Object.values(objects)), [objects]);
}

/**
 * Returns the Services by the addresses that a sender can reach; external clients cannot reach
 * cluster IPs. Those that the lab cannot show come last.
 */
export function useTargets(
  from: string,
  hindered: ReadonlyMap<string, Hindrance>,
): readonly string[] {
  const objects = useCluster((s) => s.objects);
  return useMemo(() => {
    const services = Object.values(objects).filter((o) => o.kind === 'Service');
    const all = services.map((o) => ({
      name: `${o.namespace}/${o.name}`,
      last: hindered.has(`${o.namespace}/${o.name}`) ? 1 : 0,
      by: ADDRESSES[o.detail.split(' ')[0]!] ?? (['clusterIP'] as const),
    }));
    return all
      .sort((x, y) => x.last - y.last || ownLast(x.name, y.name))
      .flatMap(({ name, by }) =>
        by
          .filter((x) => from !== OUTSIDE || x !== 'clusterIP')
          .map((x) => (x === 'clusterIP' ? name : `${name} ${x}`)),
      );
  }, [objects, from, hindered]);
}
