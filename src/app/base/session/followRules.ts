import { useEffect } from 'react';
import { useIsPinned } from '../kit/pinnable.ts';
import { useCausesHidden } from '../stores/lessonStore.ts';
import { can } from '../stores/realStore.ts';
import { NO_RULES, type RuleFacts, setRuleFacts } from '../stores/ruleStore.ts';
import { repeatAsking } from './repeatAsking.ts';
import { session } from './session.ts';

/** The least time between two questions while the clock moves, ms. */
const APART_MS = 500;

/** A Pod that fits on none of thousands of nodes takes long to judge, and the engine must keep most of the time. */
const restMs = (tookMs: number): number => Math.min(5000, Math.max(APART_MS, 5 * tookMs));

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
      stop = repeatAsking(askRules, setRuleFacts, { restMs, followsClock: true }).stop;
    return () => {
      if (--followers > 0) return;
      stop?.();
      setRuleFacts(NO_RULES);
    };
  }, [isWanted]);
}
