import type { ProblemId } from '../../../protocol/problems.ts';

/** The problems that an object's own status or Events report. They hold whatever else is unknown. */
export const REPORTED: ReadonlySet<ProblemId> = new Set<ProblemId>([
  'container-cannot-start',
  'container-crashes',
  'gateway-no-controller',
  'gateway-not-accepted',
  'image-not-found',
  'init-container-fails',
  'job-failed',
  'liveness-restarts',
  'no-node-fits',
  'out-of-memory',
  'pod-failed',
  'readiness-fails',
  'route-not-accepted',
  'scheduling-gated',
  'startup-probe-restarts',
  'volume-cannot-mount',
]);

/** The problems about the hosts that a workload names. An unknown Secret can only name more. */
const OF_CALLS: ReadonlySet<ProblemId> = new Set<ProblemId>([
  'name-not-resolved',
  'service-port-missing',
  'service-no-endpoints',
  'policy-drops-call',
  'policy-drops-dns',
]);

/** Returns whether the faults of a rule hold although it has missed objects of these kinds. */
export function isProven(id: ProblemId, unseen: ReadonlySet<string>): boolean {
  return REPORTED.has(id) || [...unseen].every((kind) => kind === 'Secret' && OF_CALLS.has(id));
}
