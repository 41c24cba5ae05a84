import type { AppNamespace } from '../../../../protocol/application.ts';
import type { Journey, Stop } from '../../../../protocol/journey.ts';
import { verdictOf } from '../../../../protocol/outcome.ts';
import type { Finding } from '../../../../protocol/problems.ts';
import type { Result } from './requestStore.ts';
import { workloadOf } from './workloadOf.ts';

/** Returns whether a client got what it asked for. */
export function isGood({ outcome, answer }: Result): boolean {
  return verdictOf(outcome, answer?.status) === 'good';
}

/** Returns the status mark of a request's result. */
export function markOf(result: Result): 'ready' | 'creating' | 'error' {
  if (result.outcome === 'pending') return 'creating';
  return isGood(result) ? 'ready' : 'error';
}

/** Returns whether policies dropped a request on purpose: no problem names them and its caller. */
export function isOnPurpose(
  { gate, last }: Stop,
  caller: string,
  problems: readonly Finding[],
): boolean {
  if (!gate || !last) return false;
  return !problems.some(
    (p) => gate.policies.includes(p.object) && (p.at === caller || p.other === caller),
  );
}

/** Returns the key of the Pod, Ingress or rule that sent the request on to stop `index`; '' for the browser. */
export function callerOf({ stops }: Journey, index: number): string {
  const before = stops.slice(0, index);
  return before.findLast((s) => /^(?:caller|pod|ingress|route)\./.test(s.code))?.at ?? '';
}

/** Returns the class of a request's cross: `denied` is grey, `failed` is red. */
export function endingOf(
  journey: Journey,
  problems: readonly Finding[],
  namespaces: readonly AppNamespace[] | undefined,
): 'denied' | 'failed' {
  const i = journey.stops.findIndex((s) => s.last);
  const caller = workloadOf(callerOf(journey, i), namespaces);
  return i >= 0 && isOnPurpose(journey.stops[i]!, caller, problems) ? 'denied' : 'failed';
}
