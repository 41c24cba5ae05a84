import type { SendOrder } from '../../../protocol/orders.ts';
import { NO_RULES, type RuleFacts } from '../stores/ruleStore.ts';

/** The rules of a still picture. */
export interface StillRules extends RuleFacts {
  /** Its own action has had the effects, so they are marked as changes. */
  readonly isFresh: boolean;
}

/** What a picture draws while its question is open. */
export const WITHHELD_RULES: StillRules = { ...NO_RULES, isFresh: false };

/** Reads the rules of a picture, with the effects of its action if one began at or after `since`, or else of the last one. */
export async function readRules(order: SendOrder, since: number | undefined): Promise<StillRules> {
  const inForce = await order({ ask: 'rulesInForce' });
  const last = await order({ ask: 'effects' });
  if (!last || since === undefined || last.at < since)
    return { ...inForce, effects: last, isFresh: false };
  return { ...inForce, effects: await order({ ask: 'effects', since }), isFresh: true };
}
