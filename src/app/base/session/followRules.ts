import { useEffect } from 'react';
import { can, onPermission } from '../stores/permissions.ts';
import { setRuleFacts } from '../stores/ruleStore.ts';
import { NO_RULES, type RuleFacts } from '../stores/RuleFacts.ts';
import { type Asking, repeatAsking } from './repeatAsking.ts';
import { session } from './session.ts';
import { withoutSetUp } from './withoutSetUp.ts';

/** The least time between two questions while the cluster changes, ms. */
const APART_MS = 500;

/** A Pod that fits on none of thousands of nodes takes long to judge, and the engine must keep most of the time. */
const restMs = (tookMs: number): number => Math.min(5000, Math.max(APART_MS, 5 * tookMs));

async function askRules(): Promise<RuleFacts> {
  const [inForce, effects] = await Promise.all([
    session.order({ ask: 'rulesInForce' }),
    session.order({ ask: 'effects' }),
  ]);
  return { ...inForce, effects: withoutSetUp(effects) };
}

/** Keeps `useRuleFacts` current, and empty while causes are hidden. Returns how to stop. */
export function followRules(): () => void {
  let asking: Asking | undefined;
  const follow = (isWanted = can('seeCauses')): void => {
    asking?.stop();
    setRuleFacts(NO_RULES);
    if (isWanted) asking = repeatAsking(askRules, setRuleFacts, { restMs, followsCluster: true });
  };
  follow();
  const unsubscribe = onPermission('seeCauses', follow);
  return () => {
    unsubscribe();
    follow(false);
  };
}

let followers = 0;
let stop: (() => void) | undefined;

/** Follows the rules while a live picture is shown. */
export function useFollowedRules(): void {
  useEffect(() => {
    if (!can('seeInside')) return undefined;
    if (followers++ === 0) stop = followRules();
    return () => {
      if (--followers === 0) stop?.();
    };
  }, []);
}
