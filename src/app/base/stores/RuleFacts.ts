import type { Effects, RulesInForce } from '../../../protocol/effects.ts';

/** The rules of a cluster, and what its last action did. */
export interface RuleFacts extends RulesInForce {
  readonly effects?: Effects | undefined;
}

/** What a picture has while causes are hidden, and with a real cluster. */
export const NO_RULES: RuleFacts = { standing: [], blocking: [] };
