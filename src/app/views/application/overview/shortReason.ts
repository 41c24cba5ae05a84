import type { AppWorkload } from '../../../../protocol/application.ts';
import type { ProblemId } from '../../../../protocol/problems.ts';
import type { KeyAfter } from '../../../base/kit/translate.ts';

type Reason = KeyAfter<'diagram:reason.'>;

/** The first pattern that matches a problem's id names its reason. */
const REASONS: readonly (readonly [RegExp, Reason])[] = [
  [/^(?:quota|pods-refused|service-account)/, 'refused'],
  [/^selector/, 'selector'],
  [/-port-|loopback|endpoint-refuses|protocol/, 'port'],
  [/^policy/, 'blocked'],
  [/^certificate/, 'certificate'],
  [/^name-not-resolved|(?:service|backend)-missing/, 'name'],
  [/^(?:ingress|gateway|route|listener|grant|load-balancer)/, 'route'],
  [/claim|^(?:disk|data|volume)/, 'storage'],
  [/^no-node/, 'node'],
  [/^(?:config|env)/, 'config'],
  [/^image/, 'image'],
  [/memory/, 'memory'],
  [/restarts/, 'restarts'],
  [/container/, 'crashes'],
  [/^(?:readiness|service-no-endpoints)/, 'notReady'],
  [/^(?:rollout|budget|finalizer)/, 'stuck'],
  [/^(?:access|login)/, 'denied'],
  [/^hpa/, 'autoscaler'],
  [/fail/, 'fails'],
];

/** Returns the word or two that a card has for a problem. */
export function shortReason(id: ProblemId, workload: AppWorkload | undefined): Reason {
  if (id === 'service-no-endpoints' && !workload?.pods.length) return 'noPods';
  return REASONS.find(([pattern]) => pattern.test(id))?.[1] ?? 'other';
}
