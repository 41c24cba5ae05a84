import { useEffect, useEffectEvent, useMemo, useRef, useState } from 'react';
import type { Effects } from '../../../../protocol/effects.ts';
import { keyIn, meantFor } from '../../../base/kit/keys.ts';
import { useShownChoice } from '../../../base/screen/shownChoices.ts';
import { useApplication } from '../../../base/stores/applicationStore.ts';
import { useTaskObjects } from '../../../base/stores/lessonStore.ts';
import { useMatches } from '../../../base/stores/matchStore.ts';
import { useCan } from '../../../base/stores/permissions.ts';
import { useCurrentProblem } from '../../../base/stores/problemStore.ts';
import { problemKey } from '../../../base/stores/problemKey.ts';
import { keyOfSelection } from '../../../base/stores/selectedKey.ts';
import { useView } from '../../../base/stores/viewStore.ts';
import { setForm } from '../diagram/diagramStore.ts';
import type { DiagramForm } from '../diagram/formFor.ts';
import { COLUMNS_MAX } from '../diagram/layout/frames.ts';
import type { States } from '../diagram/states.ts';
import type { Shown } from '../diagram/useShown.ts';
import { useRequest } from '../request/requestStore.ts';
import { keysOnFrames } from '../rules/diagramRules.ts';
import { type Focus, focusOf, homeFor, sharedFocusOf, stacksUsing } from './Focus.ts';
import { cardsAround, type Neighbors } from './neighborsOf.ts';
import { closeFocus, leaveFocus, openFocus } from './openFocus.ts';

type Finder = (key: string) => Focus | undefined;

/** So many objects tell whether a change is about one workload. */
const TOUCHED_MAX = 40;

/** The visits to problems, and the tasks, that the focus has followed. They are kept here because a subview or Present unmounts the diagram. */
const followed = new WeakSet<object>();

const keepsAll = ({ kept }: Focus, keys: readonly string[]): boolean =>
  keys.every((key) => kept.has(key));

/** Calls back when a value has changed, and for the first one if `isDue`. */
function useOnChange(value: unknown, act: () => void, isDue = false): void {
  const last = useRef(isDue ? undefined : value);
  const onChange = useEffectEvent(act);
  useEffect(() => {
    if (last.current !== value) onChange();
    last.current = value;
  }, [value]);
}

/** Returns the keys of what the user's own requests have changed, or were refused. A deleted workload has nothing to show. */
function changedBy({ created, written, deleted, rulings, isPending }: Effects): string[] {
  const touched = [
    ...created,
    ...written,
    ...deleted.filter(({ key, workload }) => key !== workload),
  ];
  const refused = rulings.flatMap(({ outcome, subject, code }) =>
    outcome === 'refused' && code ? subject : [],
  );
  return isPending
    ? []
    : [...touched.filter(({ isDirect }) => isDirect), ...refused].map(({ workload }) => workload);
}

/** Opens and moves the focus with what the user selects, goes to, changes and edits. */
function useFollowing(
  { now, drafting }: States,
  shown: Shown,
  focus: Focus | undefined,
  find: Finder,
) {
  /** Returns the different subjects of some objects. A folded Namespace must open before its card is known. */
  const subjectsOf = (keys: readonly string[]): string[] => {
    const all = keys.flatMap((key) =>
      homeFor(shown, key)?.card.totals ? key : (find(key)?.stack?.id ?? find(key)?.key ?? []),
    );
    return [...new Set(all)];
  };
  /** Returns the subjects that a change concerns. An object that several workloads use concerns them all, or is their one subject. */
  const concernedBy = (all: readonly string[]): string[] => {
    const keys = all.slice(0, TOUCHED_MAX);
    const shared = keys.map(find).find((one) => one && !one.stack && keepsAll(one, keys));
    if (shared) return [shared.key];
    const users = keys.flatMap((key) => stacksUsing(shown.graph, key).map(({ id }) => id));
    return subjectsOf([...keys, ...users]);
  };
  /** The focus on one user of a shared object lacks the others. */
  const showChanged = (subject: string): void => {
    if (!focus || !keepsAll(focus, [...(find(subject)?.kept ?? [subject])])) openFocus(subject);
  };
  const follow = (key: string): void => {
    if (!focus?.kept.has(key)) openFocus(subjectsOf([key])[0] ?? '');
  };
  const selected = keyOfSelection(useView((s) => s.selected));
  useOnChange(`${subjectsOf([selected])[0]} ${selected}`, () => follow(selected), !focus);

  const visit = useCurrentProblem();
  const visited = visit.isUnasked
    ? undefined
    : now.findings.find((one) => problemKey(one) === visit.key);
  useOnChange(
    visit,
    () => {
      followed.add(visit);
      follow(visited?.at ?? '');
    },
    !followed.has(visit),
  );

  const caret = useMatches((s) => s.object);
  useOnChange(caret, () => focus && follow(caret));

  const draft = drafting?.is === 'shown' ? drafting.draft : undefined;
  const edited = draft ? concernedBy([...draft.changes.objects.keys()]) : [];
  useOnChange(edited.join(), () => edited.length === 1 && showChanged(edited[0]!));

  // While causes are hidden, the last action may be the one that has set the fault.
  const showsCauses = useCan('seeCauses');
  const effects = useApplication((s) => (showsCauses ? s.action?.effects : undefined));
  const [before] = useState(effects?.at);
  const touched = effects && effects.at !== before ? changedBy(effects) : [];
  const changed = concernedBy(touched);
  useOnChange(`${effects?.at} ${Math.min(2, changed.length)}`, () => {
    // A first Apply marks no changes. It may be that of a link, which names its focus.
    if (changed.length > 1 && now.changes.objects.size > 0) closeFocus();
    if (changed.length === 1) showChanged(changed[0]!);
  });
}

/** Opens the focus on the subject of a task, if the lesson's pane cannot hold the whole application. */
function useTaskSubject({ graph }: Shown, form: DiagramForm, find: Finder): void {
  const objects = useTaskObjects();
  const isSmall = graph.cards.filter(({ workload }) => workload).length <= COLUMNS_MAX;
  // While causes are hidden, what a task checks may be the broken object.
  const isWanted = useCan('seeCauses') && (isSmall ? form !== 'whole' : form === 'cramped');
  const subjects = new Set(isWanted ? objects.flatMap((key) => find(key)?.stack?.id ?? []) : []);
  const [subject] = subjects.size === 1 ? subjects : [];
  useEffect(() => {
    if (!subject || followed.has(objects)) return;
    followed.add(objects);
    // After a reload, the URL may have the learner's own choice.
    if (useApplication.getState().focus === '') openFocus(subject);
  }, [objects, subject]);
}

/** Leaves the focus for a request that passes more than its subject and the cards around it. */
export function useRoomForRequests(
  { graph, state }: Shown,
  focus: Focus | undefined,
  neighbors: Neighbors,
): void {
  const journey = useRequest((s) => s.journey);
  useOnChange(journey?.root, () => {
    if (!focus || !journey || state.reached) return;
    const near = cardsAround(neighbors).map(({ key }) => graph.homeOf(key)!.stack);
    const passed = journey.stops.flatMap(({ at }) => graph.homeOf(at) ?? []);
    // The details have their own loose ends.
    const others = passed.filter(
      ({ card }) => !focus.kept.has(card.key) && card.form !== 'missing',
    );
    const isOwn = passed.some(({ card }) => focus.kept.has(card.key));
    if (!isOwn || others.some(({ stack }) => !near.includes(stack))) closeFocus();
  });
}

/** In Present, a key opens the focus on what the caption is about, and closes it. */
function useFocusKey({ now }: States, shown: Shown, focus: Focus | undefined, find: Finder): void {
  const presenting = useView((s) => s.presenting);
  const toggle = useEffectEvent((event: KeyboardEvent) => {
    if (keyIn('application', event) !== 'focus' || event.repeat || meantFor(event)) return;
    if (focus) return leaveFocus();
    const { journey, stop } = useRequest.getState();
    const reached = shown.state.reached
      ? undefined
      : journey?.stops.slice(0, stop + 1).findLast(({ at }) => at)?.at;
    const problem = now.findings.find(
      (one) => problemKey(one) === useCurrentProblem.getState().key,
    );
    const card = document.activeElement?.closest<HTMLElement>('.ov-card')?.dataset['id'];
    const keys = [reached, problem?.at, card, now.findings[0]?.at, now.subject[0]];
    openFocus(keys.find((key) => key && (find(key) ?? homeFor(shown, key))) ?? '');
  });
  useEffect(() => {
    if (!presenting) return undefined;
    const listener = (event: KeyboardEvent): void => toggle(event);
    window.addEventListener('keydown', listener);
    return () => window.removeEventListener('keydown', listener);
  }, [presenting]);
}

/** Forgets the key of a subject that is gone. One that was never there may be that of a link, whose objects are still to come. */
function useForgetting(key: string, exists: boolean): void {
  const existing = useRef('');
  useEffect(() => {
    if (!exists && key !== '' && existing.current === key) closeFocus();
    existing.current = exists ? key : '';
  }, [key, exists]);
}

/** Returns the open focus. It keeps its identity while its objects stay. */
export function useFocus(states: States, shown: Shown, form: DiagramForm): Focus | undefined {
  const canFocus = form !== 'whole';
  const key = useApplication((s) => s.focus);
  const onFrames = keysOnFrames((states.drafting?.draft ?? states.now).rules);
  const hidesUses = shown.state.reached !== undefined;
  const find: Finder = (of) => {
    if (of === '') return undefined;
    const shared = hidesUses ? undefined : sharedFocusOf(shown.graph, of);
    return shared ?? focusOf(shown, of, { hidesUses, onFrames });
  };
  const named = find(key);
  const found = canFocus ? named : undefined;
  const text = found && JSON.stringify([found.key, found.stack?.id, ...found.kept]);
  // oxlint-disable-next-line react-hooks/exhaustive-deps -- the text has all that matters of it
  const focus = useMemo(() => found, [text]);
  useEffect(() => {
    setForm(form);
    return () => setForm('whole');
  }, [form]);
  useShownChoice('card', focus?.key ?? '');
  useTaskSubject(shown, form, find);
  useFollowing(states, shown, focus, (of) => (canFocus ? find(of) : undefined));
  useForgetting(key, named !== undefined);
  useFocusKey(states, shown, focus, find);
  return focus;
}
