import { rolloutOf } from '../../../engine/api/helpers/rollout.ts';
import type { Json } from '../../kubectl/print/read.ts';
import { isTrue, listAt, numberAt, textAt } from '../../kubectl/print/read.ts';

/** The state of a workload at the end of a run. */
export interface Availability {
  readonly available: boolean;
  /** For people: `2/3 available`. */
  readonly status: string;
}

const count = (o: Json, path: string): number => numberAt(o, path) ?? 0;

function trueCondition(o: Json, type: string): Json | undefined {
  return listAt(o, 'status.conditions').find((c) => c['type'] === type && c['status'] === 'True');
}

/** More available Pods than wanted are fine; only a Deployment must also have updated them all. */
function replicated(o: Json): Availability {
  const { isObserved, wanted, total, updated, available } = rolloutOf(o);
  const outdated = o['kind'] === 'Deployment' ? total - updated : 0;
  return {
    available: isObserved && available >= wanted && outdated === 0,
    status: `${available}/${wanted} available${outdated > 0 ? `, ${outdated} not updated` : ''}`,
  };
}

function job(o: Json): Availability {
  const failed = trueCondition(o, 'Failed') ?? trueCondition(o, 'FailureTarget');
  if (failed) return { available: false, status: `failed: ${textAt(failed, 'reason')}` };
  if (trueCondition(o, 'Complete')) return { available: true, status: 'complete' };
  if (isTrue(o, 'spec.suspend')) return { available: true, status: 'suspended' };
  const wanted = numberAt(o, 'spec.completions') ?? 1;
  return { available: false, status: `${count(o, 'status.succeeded')}/${wanted} completed` };
}

function pod(o: Json): Availability {
  if (textAt(o, 'status.phase') === 'Succeeded') return { available: true, status: 'succeeded' };
  const available = trueCondition(o, 'Ready') !== undefined;
  return { available, status: available ? 'ready' : 'not ready' };
}

/** Returns whether a Pod has failed, or waits for a reason that time alone does not remove. */
function isStuck(o: Json): boolean {
  return (
    textAt(o, 'status.phase') === 'Failed' ||
    listAt(o, 'status.conditions').some((c) => c['reason'] === 'Unschedulable') ||
    containerStatuses(o).some(
      (c) =>
        /Err|BackOff|Invalid/.test(textAt(c, 'state.waiting.reason')) ||
        count(c, 'state.terminated.exitCode') !== 0,
    )
  );
}

function cronJob(_: Json, owned: readonly Json[]): Availability {
  const jobs = owned.filter((o) => o['kind'] === 'Job');
  if (jobs.length === 0) return { available: true, status: 'no Job yet' };
  const open = jobs.filter((o) => !job(o).available);
  const failing = open.some(
    (o) => trueCondition(o, 'Failed') !== undefined || ownedBy(o, owned).some(isStuck),
  );
  return {
    available: !failing,
    status: `${jobs.length - open.length}/${jobs.length} Jobs complete`,
  };
}

/** How to list and assess a kind of workload. `owned` are all objects below the workload. */
interface WorkloadKind {
  readonly path: string;
  readonly assess: (workload: Json, owned: readonly Json[]) => Availability;
}

/** The kinds that `kubarium run` checks. */
export const WORKLOAD_KINDS: Readonly<Record<string, WorkloadKind>> = {
  Deployment: { path: '/apis/apps/v1/deployments', assess: replicated },
  StatefulSet: { path: '/apis/apps/v1/statefulsets', assess: replicated },
  ReplicaSet: { path: '/apis/apps/v1/replicasets', assess: replicated },
  ReplicationController: { path: '/api/v1/replicationcontrollers', assess: replicated },
  DaemonSet: { path: '/apis/apps/v1/daemonsets', assess: replicated },
  Job: { path: '/apis/batch/v1/jobs', assess: job },
  CronJob: { path: '/apis/batch/v1/cronjobs', assess: cronJob },
  Pod: { path: '/api/v1/pods', assess: pod },
};

/** Returns the statuses of a Pod's init containers and containers. */
export function containerStatuses(o: Json): readonly Json[] {
  return [...listAt(o, 'status.initContainerStatuses'), ...listAt(o, 'status.containerStatuses')];
}

/** Returns the objects that a workload owns, directly or through a ReplicaSet or Job. */
export function ownedBy(owner: Json, all: readonly Json[]): readonly Json[] {
  const children = (parents: readonly Json[]): readonly Json[] => {
    const uids = new Set(parents.map((o) => textAt(o, 'metadata.uid')));
    return all.filter((o) =>
      listAt(o, 'metadata.ownerReferences').some((r) => uids.has(textAt(r, 'uid'))),
    );
  };
  const direct = children([owner]);
  return [...direct, ...children(direct)];
}

/**
 * Assesses a workload. A Pod in a crash loop is ready between its crashes, so a workload with a
 * container that was restarted after `stableSince` (ms since the epoch) is not available.
 */
export function availability(
  workload: Json,
  owned: readonly Json[],
  stableSince: number,
): Availability {
  const result = WORKLOAD_KINDS[textAt(workload, 'kind')]!.assess(workload, owned);
  const restarting = [workload, ...owned]
    .flatMap(containerStatuses)
    .some(
      (c) =>
        count(c, 'restartCount') > 0 &&
        Date.parse(textAt(c, 'state.running.startedAt')) >= stableSince,
    );
  return restarting ? { available: false, status: `${result.status}, restarting` } : result;
}
