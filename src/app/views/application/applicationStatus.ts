import type { Application, AppNamespace, AppWorkload } from '../../../protocol/application.ts';

/** Returns the Namespaces that have objects of the user. */
export function ownNamespaces(facts: Application): readonly AppNamespace[] {
  return facts.namespaces.filter((n) => !n.system);
}

/** Above this number of workloads, an application is never drawn in detail as a whole. */
export const WORKLOADS_MAX = 6;

export function isLarge(facts: Application | undefined): boolean {
  const own = facts ? ownNamespaces(facts) : [];
  return own.reduce((sum, { totals }) => sum + totals.workloads, 0) > WORKLOADS_MAX;
}

/** A Job or a CronJob. Its Pods are meant to finish, so they do not count as desired or ready. */
export type Batch = Pick<AppWorkload, 'name' | 'wanted' | 'ready' | 'schedule' | 'job'>;

const BATCH_ORDER = ['running', 'failed', 'scheduled', 'suspended', 'complete'];

const isBatch = ({ job, schedule }: Batch): boolean => job !== undefined || schedule !== '';
const rankOf = ({ job }: Batch): number => BATCH_ORDER.indexOf(job?.state ?? 'scheduled');

/** The application in a few numbers. */
export interface ApplicationStatus {
  readonly state: 'empty' | 'idle' | 'changing' | 'up';
  /** The name of its only Namespace, or '' for `default` and for several. */
  readonly name: string;
  readonly ready: number;
  readonly wanted: number;
  /** Those that need attention come first. */
  readonly batches: readonly Batch[];
  /** Services that have a ready endpoint, and the Pods behind them. */
  readonly services: number;
  readonly served: number;
  /** A browser outside the cluster has an address to open. */
  readonly isExposed: boolean;
}

function podCounts({ complete, totals, workloads }: AppNamespace) {
  if (!complete) return [{ ready: totals.ready, wanted: totals.pods }];
  return workloads.map(({ kind, pods, wanted }) => {
    const active = pods.filter((p) => p.class !== 'finished' && p.class !== 'leaving');
    const ready = active.filter((p) => p.class === 'good').length;
    return { ready, wanted: Math.max(active.length, kind === 'Job' ? 0 : wanted) };
  });
}

/** Counts the replicas that were asked for. Failed Pods and the extra Pods of a rollout add none. */
function replicaCounts(namespace: AppNamespace) {
  if (!namespace.complete) return podCounts(namespace);
  return namespace.workloads
    .filter((workload) => !isBatch(workload))
    .map(({ ready, wanted }) => ({ ready: Math.min(ready, wanted), wanted }));
}

/** Sums up the user's Namespaces. */
export function applicationStatus(facts: Application): ApplicationStatus {
  const own = ownNamespaces(facts);
  const counts = own.flatMap(replicaCounts);
  const ready = counts.reduce((sum, c) => sum + c.ready, 0);
  const wanted = counts.reduce((sum, c) => sum + c.wanted, 0);
  const all = own.flatMap((n) => n.services);
  const behind = all.map((s) => s.endpoints.filter((e) => e.ready).map((e) => e.pod));
  const running = ready < wanted ? 'changing' : 'up';
  return {
    state: own.length === 0 ? 'empty' : wanted === 0 ? 'idle' : running,
    name: own.length === 1 && own[0]!.name !== 'default' ? own[0]!.name : '',
    ready,
    wanted,
    batches: own.flatMap((n) => n.workloads.filter(isBatch)).sort((a, b) => rankOf(a) - rankOf(b)),
    services: behind.filter((pods) => pods.length > 0).length,
    served: new Set(behind.flat()).size,
    isExposed:
      own.some((n) => n.entrances[0] ?? n.gatewayApi?.gateways[0]) ||
      all.some((s) => s.outside.length > 0),
  };
}

/** What takes the place of problems while there is none, and the number of Pods that it is about. */
export interface PodVerdict {
  readonly state: 'none' | 'starting' | 'unready' | 'failing';
  readonly count: number;
}

/** Returns `none` only if every Pod that is wanted is ready or has succeeded. */
export function podVerdict({ namespaces }: Pick<Application, 'namespaces'>): PodVerdict {
  const pods = namespaces.flatMap((n) => n.workloads).flatMap((w) => w.pods);
  const failing = pods.filter((p) => p.class === 'failed').length;
  if (failing > 0) return { state: 'failing', count: failing };
  const count = namespaces.flatMap(podCounts).reduce((sum, c) => sum + c.wanted - c.ready, 0);
  const starting = pods.filter((p) => p.class === 'progress' || p.status === 'Pending').length;
  return { state: count === 0 ? 'none' : starting === count ? 'starting' : 'unready', count };
}
