import { useMemo } from 'react';
import { useRuleFacts } from '../../../base/stores/ruleStore.ts';
import type { RuleRoom } from '../diagram/layout/Drawing.ts';
import { useRequest } from '../request/requestStore.ts';
import { ruleRoomOf, withoutRulings } from './diagramRules.ts';

/** Returns the rules of the live diagram. A path is drawn only with its request. */
export function useLiveRules() {
  const facts = useRuleFacts();
  const hasRequest = useRequest((s) => s.journey !== undefined);
  return useMemo(
    () => withoutRulings(facts, ({ rule }) => rule === 'path' && !hasRequest),
    [facts, hasRequest],
  );
}

/** Returns the room that the live layout keeps for rules. A passing refusal gets none, so that it moves nothing. */
export function useRuleRoom(): RuleRoom {
  const text = useRuleFacts(({ standing, blocking }) =>
    JSON.stringify(ruleRoomOf({ standing, blocking })),
  );
  return useMemo(() => JSON.parse(text) as RuleRoom, [text]);
}
