import { create } from 'zustand';
import { NO_RULES, type RuleFacts } from './RuleFacts.ts';

export const useRuleFacts = create<RuleFacts>(() => NO_RULES);

/** Takes the worker's answers. Equal ones render nothing. */
export function setRuleFacts(facts: RuleFacts): void {
  if (JSON.stringify(facts) !== JSON.stringify(useRuleFacts.getState()))
    useRuleFacts.setState(facts, true);
}
