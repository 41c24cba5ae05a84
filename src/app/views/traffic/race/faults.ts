import type { Dataplane } from '../../../../engine/api/Dataplane.ts';
import { DATAPLANES } from '../../../../engine/api/Dataplane.ts';
import type { Target } from '../../../../protocol/parties.ts';
import type { RequestPath } from '../../../../protocol/requestPath.ts';
import { blockingPolicies } from '../path/steps.ts';

/** Why a mode has no time: the Service has no ready Pod, its last request failed or was dropped by a NetworkPolicy, or it has sent none. */
export type Fault = 'noPods' | 'failed' | 'dropped' | 'untried';

/** The modes that have no time for a Service. */
export interface Faults {
  readonly service: string;
  /** The NetworkPolicies that have dropped a request, or ''. */
  readonly policy: string;
  readonly byMode: Readonly<Partial<Record<Dataplane, Fault>>>;
}

/**
 * Returns the race's faults, from the last request of each mode in Path; undefined if none failed.
 * After a failure only a mode that got a response has a time, since the others may fail too.
 */
export function faultsOf(
  { name, ready }: Pick<Target, 'name' | 'ready'>,
  last: Readonly<Partial<Record<Dataplane, RequestPath>>>,
): Faults | undefined {
  if (ready > 0 && Object.values(last).every((r) => r.ok)) return undefined;
  const faults = DATAPLANES.flatMap((mode): [Dataplane, Fault][] => {
    if (ready === 0) return [[mode, 'noPods']];
    const request = last[mode];
    if (!request) return [[mode, 'untried']];
    return request.ok ? [] : [[mode, blockingPolicies(request) ? 'dropped' : 'failed']];
  });
  const policy = [...new Set(Object.values(last).map(blockingPolicies))].filter(Boolean).join(', ');
  return { service: name, policy, byMode: Object.fromEntries(faults) };
}
