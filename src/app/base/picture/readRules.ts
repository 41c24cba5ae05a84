import type { Effects } from '../../../protocol/effects.ts';
import { NO_RULES, type RuleFacts } from '../stores/RuleFacts.ts';
import type { PictureSource } from './PictureEntry.ts';

/** The rules of a still picture. */
export interface StillRules extends RuleFacts {
  /** The effects are those of the picture's own action, so they are news. */
  readonly isFresh: boolean;
}

/** What a picture has while a question is open. */
export const WITHHELD_RULES: StillRules = { ...NO_RULES, isFresh: false };

type Source = Pick<PictureSource, 'order' | 'action' | 'beganAt' | 'now'>;

/** The rule of an earlier action stays open, with its victims, but an earlier picture has marked its changes. */
function withoutChanges({ release: _, deleted, ...effects }: Effects): Effects {
  const victims = deleted.filter(({ why }) => why === 'preempted');
  return { ...effects, created: [], written: [], deleted: victims };
}

/** Reads a picture's rules, with the effects of its action or else of the last one. An open question has none. */
export async function readRules({ order, action, beganAt, now }: Source): Promise<StillRules> {
  if (action.isAsked) return WITHHELD_RULES;
  const inForce = await order({ ask: 'rulesInForce' });
  const last = await order({ ask: 'effects' });
  const since = action.previousAt ?? beganAt;
  if (!last || last.at < since || since === now)
    return { ...inForce, effects: last && withoutChanges(last), isFresh: false };
  // A recorded slide may follow many actions, and is about the last one.
  const effects = action.previousAt === undefined ? await order({ ask: 'effects', since }) : last;
  return { ...inForce, effects, isFresh: true };
}
