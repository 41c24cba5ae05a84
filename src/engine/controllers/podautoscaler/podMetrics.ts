import type { Pod } from '../../api/core/pod/fields.ts';
import { milliValue } from '../../api/quantity.ts';
import { parseRfc3339 } from '../../sim/rfc3339.ts';
import type { SimTime } from '../../sim/time.ts';
import { MINUTE, SECOND } from '../../sim/time.ts';
import { podConditionOf } from '../common/podCondition.ts';

/** A young Pod's CPU use counts once it is ready. Models: --horizontal-pod-autoscaler-… defaults */
const CPU_INITIALIZATION_US = 5 * MINUTE;
const INITIAL_READINESS_US = 30 * SECOND;

/** Values in thousandths by Pod name, each with the start of its window. */
export type Samples = ReadonlyMap<string, { readonly milli: number; readonly since: SimTime }>;

/** Pods grouped by whether their metrics are usable. */
export interface Groups {
  readonly ready: number;
  readonly unready: ReadonlySet<string>;
  readonly missing: ReadonlySet<string>;
  readonly ignored: ReadonlySet<string>;
}

/** Whether a Pod's CPU sample is too early to count. */
function isUnready(pod: Pod, sampledSince: SimTime, now: SimTime): boolean {
  const c = podConditionOf(pod, 'Ready');
  const started = parseRfc3339(pod.status?.startTime ?? '');
  if (!c || started === undefined) return true;
  const since = parseRfc3339(c.lastTransitionTime ?? '') ?? 0;
  const not = c.status === 'False';
  if (started + CPU_INITIALIZATION_US > now) return not || sampledSince < since;
  return not && started + INITIAL_READINESS_US > since;
}

/** Models: replica_calculator.go groupPods */
export function groupPods(
  pods: readonly Pod[],
  metrics: Samples,
  resource: string,
  now: SimTime,
): Groups {
  const unready = new Set<string>();
  const missing = new Set<string>();
  const ignored = new Set<string>();
  let ready = 0;
  for (const pod of pods) {
    const name = pod.metadata?.name ?? '';
    const { phase } = pod.status ?? {};
    if (pod.metadata?.deletionTimestamp !== undefined || phase === 'Failed') ignored.add(name);
    else if (phase === 'Pending') unready.add(name);
    else if (!metrics.has(name)) missing.add(name);
    else if (resource === 'cpu' && isUnready(pod, metrics.get(name)!.since, now)) unready.add(name);
    else ready++;
  }
  return { ready, unready, missing, ignored };
}

/** Returns the Pods' requests in thousandths, or an error. Models: calculateRequests */
export function requestsOf(
  pods: readonly Pod[],
  resource: string,
  container: string | undefined,
): ReadonlyMap<string, number> | string {
  const out = new Map<string, number>();
  for (const pod of pods) {
    const request = requestOf(pod, resource, container);
    if (typeof request === 'string') return request;
    out.set(pod.metadata?.name ?? '', request);
  }
  return out;
}

function requestOf(pod: Pod, resource: string, container: string | undefined): number | string {
  const { name } = pod.metadata ?? {};
  const own = pod.spec?.resources?.requests;
  if (own && Object.keys(own).length > 0 && container === undefined) {
    const q = own[resource];
    if (q === undefined) return `missing pod-level request for ${resource} in Pod ${name}`;
    return milliValue(q);
  }
  const sidecars = (pod.spec?.initContainers ?? []).filter((c) => c.restartPolicy === 'Always');
  let sum = 0;
  for (const c of [...(pod.spec?.containers ?? []), ...sidecars]) {
    if (container !== undefined && container !== c.name) continue;
    const q = c.resources?.requests?.[resource];
    if (q === undefined) {
      return `missing request for ${resource} in container ${c.name} of Pod ${name}`;
    }
    sum += milliValue(q);
    if (container !== undefined) return sum;
  }
  return container === undefined ? sum : `container ${container} not found in Pod ${name}`;
}
