import type { MarkName } from '../../../base/kit/marks.ts';
import type { ClusterView } from '../../../base/stores/ClusterView.ts';

type Machines = Pick<ClusterView, 'nodes' | 'components' | 'totals'>;

/** Returns the control plane's machines that are not ready, and its processes that are down on the others. */
export function failedMembers({ nodes, components }: Machines): readonly string[] {
  return Object.values(nodes)
    .filter((n) => n.controlPlane)
    .flatMap(({ name, powered, status }) => {
      if (!powered || status !== 'Ready') return name;
      const down = Object.values(components).filter(
        (c) => c.machine === name && (c.state === 'down' || c.symptom),
      );
      return down.map((c) => c.id);
    });
}

/** Returns the number of workers, and of those that run and are ready. */
export function workerCounts({ nodes, totals }: Machines) {
  const isReady = (n: Machines['nodes'][string]): boolean => n.powered && n.status === 'Ready';
  const rows = Object.values(nodes).filter((n) => !n.prepared);
  const planes = rows.filter((n) => n.controlPlane);
  const ready = totals?.ready ?? rows.filter(isReady).length;
  const readyPlanes = planes.filter((n) => (totals ? n.status === 'Ready' : isReady(n))).length;
  return { count: (totals?.nodes ?? rows.length) - planes.length, ready: ready - readyPlanes };
}

export function healthMark(isHealthy: boolean): MarkName {
  return isHealthy ? 'n-ready' : 'n-notready';
}
