import { NO_RULES, type RuleFacts } from '../stores/ruleStore.ts';
import type { PictureSource } from './PictureEntry.ts';

/** The rules of a still picture. */
export interface StillRules extends RuleFacts {
  /** The effects are those of the picture's own action, so they are news. */
  readonly isFresh: boolean;
}

type Source = Pick<PictureSource, 'order' | 'action' | 'beganAt' | 'now' | 'output'>;

/** Reads a picture's rules, with the effects of its action or else of the last one. An open question has none. */
export async function readRules(source: Source): Promise<StillRules> {
  const { order, action, beganAt, now, output } = source;
  if (action.isAsked) return { ...NO_RULES, isFresh: false };
  const inForce = await order({ ask: 'rulesInForce' });
  const last = await order({ ask: 'effects' });
  // A slide does not know when its action began, but it has the output of its commands.
  if (!last || beganAt === now || last.at < beganAt)
    return {
      ...inForce,
      effects: last,
      isFresh: beganAt === now && output !== '' && !action.isBefore,
    };
  return { ...inForce, effects: await order({ ask: 'effects', since: beganAt }), isFresh: true };
}
