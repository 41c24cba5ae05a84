import { useMemo } from 'react';
import type { Application } from '../../../../protocol/application.ts';
import { type Focus, withinFocus } from '../focus/Focus.ts';
import type { RuleRoom } from './layout/Drawing.ts';
import { namespaceInKey } from './layout/keys.ts';
import type { States } from './states.ts';
import type { Shown } from './useShown.ts';

/** Returns the states with only what is drawn in detail: the subject of a focus, or else the open Namespaces. */
export function useNarrowed(
  { now, drafting }: States,
  { all, open }: Shown,
  focus: Focus | undefined,
): States {
  const folded = all.namespaces.flatMap(({ name }) => (open.has(name) ? [] : name)).join();
  const narrow = useMemo(() => {
    const isFramed = (name: string): boolean =>
      focus ? name === namespaceInKey(focus.key) : !folded.split(',').includes(name);
    return {
      facts: (state: Application): Application =>
        focus
          ? withinFocus(state, focus)
          : { ...state, namespaces: state.namespaces.filter(({ name }) => open.has(name)) },
      ruleRoom: (own: RuleRoom): RuleRoom => ({ ...own, framed: own.framed.filter(isFramed) }),
    };
  }, [open, folded, focus]);
  const before = useMemo(() => now.before && narrow.facts(now.before), [now.before, narrow]);
  const ruleRoom = useMemo(() => narrow.ruleRoom(now.ruleRoom), [now.ruleRoom, narrow]);
  const facts = useMemo(() => narrow.facts(now.facts), [now.facts, narrow]);
  const whole = drafting?.draft;
  const draft = useMemo(
    () =>
      whole && {
        ...whole,
        facts: narrow.facts(whole.facts),
        outcome: narrow.facts(whole.outcome),
        ruleRoom: narrow.ruleRoom(whole.ruleRoom),
      },
    [whole, narrow],
  );
  const is = drafting?.is;
  const drafted = useMemo(() => draft && is && { draft, is }, [draft, is]);
  return useMemo(
    () => ({ now: { ...now, facts, before, ruleRoom }, drafting: drafted }),
    [now, facts, before, ruleRoom, drafted],
  );
}
