/** The scheduler's words for each rule. With `repelled`, the anti-affinity is that of the other Pods. */
const RULES = [
  ['repelled', 'existing pods anti-affinity'],
  ['antiAffinity', 'pod anti-affinity'],
  ['affinity', 'pod affinity rules'],
  ['spread', 'topology spread'],
] as const;

/** Returns the rule about where other Pods are that a message of the scheduler names, if any. */
export function podRuleIn(message: string) {
  return RULES.find(([, words]) => message.includes(words))?.[0];
}
