import { useEffect, useMemo } from 'react';
import { useIsPinned } from '../kit/pinnable.ts';
import { useCausesHidden } from '../stores/lessonStore.ts';
import { can } from '../stores/realStore.ts';
import { NO_RULES, type RuleFacts, setRuleFacts } from '../stores/ruleStore.ts';
import { repeatAsking } from './repeatAsking.ts';
import { session } from './session.ts';
import { useAsked } from './useAsked.ts';

/** Time between two questions while the clock moves, ms. */
const APART_MS = 500;

/** The questions of a still picture. A finished run has to keep their answers. */
export const RULE_QUESTIONS = [{ ask: 'rulesInForce' }, { ask: 'effects' }] as const;

async function readRules(): Promise<RuleFacts> {
  const [inForce, effects] = await Promise.all([
    session.order(RULE_QUESTIONS[0]),
    session.order(RULE_QUESTIONS[1]),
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
      stop = repeatAsking(readRules, setRuleFacts, { restMs: APART_MS, followsClock: true }).stop;
    return () => {
      if (--followers > 0) return;
      stop?.();
      setRuleFacts(NO_RULES);
    };
  }, [isWanted]);
}

/** Returns the rules at the moment of a still picture; undefined while they load. */
export function useRulesAt(at: number | undefined, isWithheld: boolean): RuleFacts | undefined {
  const isShown = !useCausesHidden() && !isWithheld && can('seeInside');
  const inForce = useAsked(isShown ? RULE_QUESTIONS[0] : undefined, at);
  const effects = useAsked(isShown ? RULE_QUESTIONS[1] : undefined, at);
  const facts = useMemo(
    () => ({ ...NO_RULES, ...inForce.value, effects: effects.value }),
    [inForce.value, effects.value],
  );
  if (!isShown) return NO_RULES;
  return inForce.asking || effects.asking ? undefined : facts;
}
