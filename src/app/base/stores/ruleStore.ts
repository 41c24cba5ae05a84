import type { Effects, RulesInForce } from '../../../protocol/effects.ts';
import { createPinnable } from '../kit/pinnable.ts';

/** The rules of a cluster, and what its last action did. */
export interface RuleFacts extends RulesInForce {
  readonly effects?: Effects | undefined;
}

/** What a picture has while causes are hidden, and with a real cluster. */
export const NO_RULES: RuleFacts = { standing: [], blocking: [] };

export const useRuleFacts = createPinnable<RuleFacts>(() => NO_RULES);

/** Takes the worker's answers. Equal ones render nothing. */
export function setRuleFacts(facts: RuleFacts): void {
  if (JSON.stringify(facts) !== JSON.stringify(useRuleFacts.getState()))
    useRuleFacts.setState(facts, true);
}
