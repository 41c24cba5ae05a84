import { useEffect } from 'react';
import { useIsPinned } from '../kit/pinnable.ts';
import { useCausesHidden } from '../stores/lessonStore.ts';
import { can } from '../stores/realStore.ts';
import { NO_RULES, type RuleFacts, setRuleFacts } from '../stores/ruleStore.ts';
import { repeatAsking } from './repeatAsking.ts';
import { session } from './session.ts';

/** Time between two questions while the clock moves, ms. */
const APART_MS = 500;

async function askRules(): Promise<RuleFacts> {
  const [inForce, effects] = await Promise.all([
    session.order({ ask: 'rulesInForce' }),
    session.order({ ask: 'effects' }),
  ]);
  return { ...inForce, effects };
}

let followers = 0;
let stop: (() => void) | undefined;

/** Keeps `useRuleFacts` current while a live picture is shown and may reveal causes. */
export function useFollowedRules(): void {
  const isPinned = useIsPinned();
  const isWanted = !useCausesHidden() && !isPinned && can('seeInside');
  useEffect(() => {
    if (!isWanted) return undefined;
    if (followers++ === 0)
      stop = repeatAsking(askRules, setRuleFacts, { restMs: APART_MS, followsClock: true }).stop;
    return () => {
      if (--followers > 0) return;
      stop?.();
      setRuleFacts(NO_RULES);
    };
  }, [isWanted]);
}
