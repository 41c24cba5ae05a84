import type { ProblemId } from '../../../../protocol/problems.ts';
import type { KeyAfter } from '../../../base/kit/translate.ts';

type Reason = KeyAfter<'diagram:reason.'>;

/** The first pattern that matches a problem's id names its reason. */
const REASONS: readonly (readonly [RegExp, Reason])[] = [
  [/^(?:quota|pods-refused|write|service-account|webhook)/, 'refused'],
  [/^service-no-endpoints/, 'noReplicas'],
  [/^load-balancer/, 'address'],
  [/rewrites/, 'path'],
  [/^selector/, 'selector'],
  [/-port-|loopback|endpoint-refuses|protocol/, 'port'],
  [/^policy|drops/, 'blocked'],
  [/^certificate/, 'certificate'],
  [/^name-not-resolved|(?:service|backend)-missing/, 'name'],
  [/^(?:ingress|gateway|route|listener|grant)/, 'route'],
  [/claim|^(?:disk|data|volume)/, 'storage'],
  [/^no-node/, 'node'],
  [/^(?:config|env)/, 'config'],
  [/^image/, 'image'],
  [/memory/, 'memory'],
  [/restarts/, 'restarts'],
  [/container/, 'crashes'],
  [/^readiness/, 'notReady'],
  [/^(?:rollout|budget|finalizer|resize)/, 'stuck'],
  [/^(?:access|login)/, 'denied'],
  [/^hpa/, 'autoscaler'],
  [/fail/, 'fails'],
];

/** Returns the word or two that a card has for a problem. */
export function shortReason(id: ProblemId): Reason {
  return REASONS.find(([pattern]) => pattern.test(id))?.[1] ?? 'other';
}
