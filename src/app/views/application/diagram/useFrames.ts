import { useEffect, useMemo, useReducer, useState } from 'react';
import type { Application, AppNamespace } from '../../../../protocol/application.ts';
import type { Size } from '../../../base/kit/geometry.ts';
import { pageClock } from '../../../base/kit/pageClock.ts';
import { useTypeScale } from '../../../base/kit/typeScale.ts';
import { useHeld } from '../../../base/kit/useHeld.ts';
import { activeVerdicts, useEditor } from '../../../base/stores/editorStore.ts';
import { useCausesHidden } from '../../../base/stores/lessonStore.ts';
import { useProblems } from '../../../base/stores/problemStore.ts';
import { useApplication } from '../../../base/stores/applicationStore.ts';
import { hasGatewayApi } from '../gateway/usePicture.ts';
import { useRuleRoom } from '../rules/useLiveRules.ts';
import { type LiveChanges, useLiveChanges } from './changes/useLiveChanges.ts';
import { withGonePods } from './changes/withGonePods.ts';
import { useDiagram } from './diagramStore.ts';
import { openByThemselves } from './folding.ts';
import type { Setting } from './layout/Drawing.ts';
import { namespaceInKey } from './layout/keys.ts';
import { stack } from './layout/places.ts';
import { largestScaled, type Scaled } from './layout/scales.ts';
import { sheetsByRoom } from './layout/Sheets.ts';
import { Slots } from './layout/Slots.ts';
import { namespacesAmong, unitedCalls } from './layout/united.ts';
import { type Kept, useKeeping, useKept } from './useKept.ts';
import { useShownChoice } from '../../../base/screen/shownChoices.ts';
import { useTaskNamespace } from './useTaskNamespace.ts';
import { useWording } from './useWording.ts';

/** The diagram's panel. In a scrolling page its height is infinite. `alone`: it is a presentation or a block. */
export type Panel = Pick<Setting, 'width' | 'height' | 'stacked'> & {
  readonly alone: boolean;
};

/** How much larger than the type around it a small application is drawn. */
const GROWTH = { page: 1.4, alone: 2 };

/** Returns the slots of all Pods. Gaps stay open while `held`. */
function useSlots(
  { namespaces }: Application,
  { before, changes }: LiveChanges,
  held: boolean,
): Setting['slots'] {
  const [slots] = useState(() => new Slots(() => pageClock.now()));
  const [closed, close] = useReducer(() => pageClock.now(), 0);
  const read = useMemo((): Setting['slots'] => {
    slots.update(withGonePods({ namespaces, calls: [] }, before, changes));
    slots.closeGaps(closed);
    return (workload) => slots.of(workload);
  }, [slots, namespaces, before, changes, closed]);
  const { due } = slots;
  useEffect(() => {
    if (held || due === Infinity) return;
    return pageClock.after(due - pageClock.now() + 10, close);
  }, [due, held]);
  return read;
}

/** Returns the names of the open Namespaces. One that has opened by itself stays open, but only the `essential` ones do where the subject needs their room. */
function useOpen(
  { namespaces }: Application,
  found: readonly string[],
  subject: readonly string[],
) {
  const [earlier] = useState(() => new Set<string>());
  const unfolded = useApplication((s) => s.unfolded);
  const needed = useApplication((s) => s.needed);
  const findings = useProblems();
  const verdicts = useEditor(activeVerdicts);
  return useMemo(() => {
    const troubled = findings.map((f) => f.at);
    const keys = [...troubled, ...needed, ...verdicts.map((v) => v.object ?? '')];
    for (const name of openByThemselves(namespaces, keys)) earlier.add(name);
    const wanted = new Set([...troubled, ...found, ...subject].map((key) => namespaceInKey(key)));
    const openWith = (others: ReadonlySet<string>): ReadonlySet<string> => {
      const isOpen = (name: string) => unfolded[name] ?? (others.has(name) || wanted.has(name));
      return new Set(namespaces.flatMap((ns) => (ns.complete && isOpen(ns.name) ? ns.name : [])));
    };
    return { open: openWith(earlier), essential: openWith(new Set(needed.map(namespaceInKey))) };
  }, [namespaces, earlier, unfolded, needed, findings, verdicts, found, subject]);
}

/** Returns whether the cards of a frame with a part of the subject end below the room. */
function hides({ frames, room }: Scaled, subject: readonly string[]): boolean {
  const names = new Set(subject.map(namespaceInKey));
  return frames.some(
    ({ sheet, top }) => names.has(sheet.ns.name) && top + sheet.cardsEnd > room.height,
  );
}

/** Returns the part of a setting that is the same in every room. */
function useSetting(facts: Application, live: LiveChanges, kept: Kept, isHeld: boolean) {
  const { before, changes } = live;
  const wording = useWording([facts, before ?? facts].some(hasGatewayApi));
  const { calls } = facts;
  const { reserved, cells, headroom } = kept;
  const lagging = useHeld(calls, isHeld);
  const findings = useProblems();
  const hidden = useCausesHidden();
  const reached = useApplication((s) => (hidden ? s.reached : undefined));
  const opened = useShownChoice(
    'card',
    useDiagram((s) => s.opened),
  );
  const shelves = useDiagram((s) => s.shelves);
  const ruleRoom = useRuleRoom();
  return useMemo(
    () => ({
      ...wording,
      calls,
      findings,
      opened,
      shelves,
      changes,
      reserved,
      cells,
      headroom,
      ruleRoom,
      settled: unitedCalls(before?.calls ?? [], lagging),
      reached: reached && new Set(reached),
      earlier: before ? [before] : [],
      later: [],
    }),
    [
      wording,
      calls,
      findings,
      opened,
      shelves,
      changes,
      reserved,
      cells,
      headroom,
      before,
      lagging,
      reached,
      ruleRoom,
    ],
  );
}

/** The live layout. */
interface Frames extends Scaled {
  /** The keys of what the last action is about. */
  readonly subject: readonly string[];
  /** A new layout would be larger. */
  readonly canGrow: boolean;
  /** Lays the diagram out again. */
  readonly refit: () => void;
  /** Keeps room above the edge of a frame. */
  readonly makeWay: (namespace: string, headroom: number) => void;
}

/** Lays the application out. Nothing changes its column while the pointer is on a thing (`pointed` is its id) or while a request is drawn. */
export function useFrames(
  facts: Application,
  { width, height, stacked, alone, staysFull }: Panel & { readonly staysFull: boolean },
  pointed: string | undefined,
  found: readonly string[],
): Frames {
  const live = useLiveChanges(facts);
  const { before, subject, changes } = live;
  const { kept, refit, makeWay } = useKept({ width, height }, live.at);
  const holding = useApplication((s) => s.holding);
  const setting = useSetting(facts, live, kept, holding || pointed !== undefined);
  const slots = useSlots(facts, live, holding || pointed?.startsWith('Pod/') === true);
  const { open, essential } = useOpen(facts, found, subject);
  const sheetsIn = useMemo(
    () => sheetsByRoom({ ...setting, stacked, staysFull }),
    [setting, stacked, staysFull],
  );
  const usual = useTypeScale();
  const { framed } = setting.ruleRoom;
  const named = useTaskNamespace();
  // Callouts and open rules need the room that a larger drawing would take.
  const most =
    setting.findings.length + framed.length > 0
      ? usual
      : usual * (alone ? GROWTH.alone : GROWTH.page);
  const layout = useMemo(() => {
    const isEmptyFrame = (ns: AppNamespace) => !facts.namespaces.includes(ns);
    // An empty Namespace is drawn only for its rules, for a task, or for the outlines of what it had.
    const wanted = named ? [...framed, named] : framed;
    const marked = new Set([...wanted, ...[...changes.objects.keys()].map(namespaceInKey)]);
    const all = namespacesAmong(facts, before ? [before, facts] : [facts], wanted).filter(
      (ns) => !isEmptyFrame(ns) || marked.has(ns.name),
    );
    const drawing = (names: ReadonlySet<string>) => (room: Size) =>
      stack(all.map((ns) => sheetsIn(room).of(ns, names.has(ns.name) || isEmptyFrame(ns), slots)));
    const room = { width, height };
    if (height === Infinity) return { frames: drawing(open)(room), room, scale: 1, canGrow: false };
    const fit = (names: ReadonlySet<string>, ceiling: number): Scaled =>
      largestScaled(room, { usual, most: Math.min(most, ceiling) }, drawing(names));
    const whole = fit(open, kept.scale);
    const names = essential.size < open.size && hides(whole, subject) ? essential : open;
    const scaled = names === open ? whole : fit(names, kept.scale);
    return { ...scaled, canGrow: kept.scale < most && fit(names, most).scale > scaled.scale };
  }, [
    facts,
    before,
    changes,
    subject,
    width,
    height,
    usual,
    most,
    kept,
    sheetsIn,
    slots,
    open,
    essential,
    framed,
    named,
  ]);
  useKeeping(kept, layout);
  return { ...layout, subject, refit, makeWay };
}
