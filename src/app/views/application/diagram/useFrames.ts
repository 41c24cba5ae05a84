import { use, useEffect, useMemo, useReducer, useState } from 'react';
import type { AppNamespace } from '../../../../protocol/application.ts';
import { PicturePlace } from '../../../base/draw/useFit.ts';
import type { Size } from '../../../base/kit/geometry.ts';
import { pageClock } from '../../../base/kit/pageClock.ts';
import { useTypeScale } from '../../../base/kit/typeScale.ts';
import { useHeld } from '../../../base/kit/useHeld.ts';
import { activeVerdicts, useEditor } from '../../../base/stores/editorStore.ts';
import { useCan } from '../../../base/stores/permissions.ts';
import { useApplication } from '../../../base/stores/applicationStore.ts';
import { usePanes } from '../../../base/stores/paneStore.ts';
import { hasGatewayApi } from '../gateway/usePicture.ts';
import { withGonePods } from './changes/withGonePods.ts';
import { useDiagram } from './diagramStore.ts';
import { openByThemselves } from './folding.ts';
import type { Setting } from './layout/Drawing.ts';
import { namespaceInKey } from './layout/keys.ts';
import { stack } from './layout/places.ts';
import { largestScaled, roomyScale, type Scaled } from './layout/scales.ts';
import { sheetsByRoom } from './layout/Sheets.ts';
import { Slots } from './layout/Slots.ts';
import { namespacesAmong, unitedCalls } from './layout/united.ts';
import { type Kept, useKeeping, useKept } from './useKept.ts';
import { useShownChoice } from '../../../base/screen/shownChoices.ts';
import { useTaskNamespace } from './useTaskNamespace.ts';
import { useWording } from './useWording.ts';
import { sharedSheets, withRoomFor } from './sharedSheets.ts';
import type { Drafting, DraftState, NowState } from './states.ts';

/** The diagram's panel. In a scrolling page its height is infinite. `alone`: it is a presentation or a block. */
export type Panel = Pick<Setting, 'width' | 'height' | 'stacked'> & {
  readonly alone: boolean;
};

/** How much larger than the type around it a small application is drawn. */
const GROWTH = { page: 1.4, alone: 2 };

/** Returns the slots of all Pods. Gaps stay open while `held`. */
function useSlots(
  { facts: { namespaces }, before, changes }: NowState,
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
  { facts, findings, subject }: NowState,
  draft: DraftState | undefined,
  found: readonly string[],
) {
  const [earlier] = useState(() => new Set<string>());
  const unfolded = useApplication((s) => s.unfolded);
  const needed = useApplication((s) => s.needed);
  const verdicts = useEditor(activeVerdicts);
  return useMemo(() => {
    const namespaces = draft ? namespacesAmong(facts, [facts, draft.facts]) : facts.namespaces;
    const troubled = [...findings, ...(draft?.findings ?? [])].map((f) => f.at);
    const keys = [...troubled, ...needed, ...verdicts.map((v) => v.object ?? '')];
    for (const name of openByThemselves(namespaces, keys)) earlier.add(name);
    const wanted = new Set(
      [...troubled, ...found, ...subject, ...(draft?.subject ?? [])].map((key) =>
        namespaceInKey(key),
      ),
    );
    const openWith = (others: ReadonlySet<string>): ReadonlySet<string> => {
      const isOpen = (name: string) => unfolded[name] ?? (others.has(name) || wanted.has(name));
      return new Set(namespaces.flatMap((ns) => (ns.complete && isOpen(ns.name) ? ns.name : [])));
    };
    return { open: openWith(earlier), essential: openWith(new Set(needed.map(namespaceInKey))) };
  }, [facts, draft, earlier, unfolded, needed, findings, verdicts, found, subject]);
}

/** Returns whether the cards of a frame with a part of the subject end below the room. */
function hides({ frames, room }: Scaled, subject: readonly string[]): boolean {
  const names = new Set(subject.map(namespaceInKey));
  return frames.some(
    ({ sheet, top }) => names.has(sheet.ns.name) && top + sheet.cardsEnd > room.height,
  );
}

/** Returns the part of a setting that is the same in every room. */
function useSetting(now: NowState, draft: DraftState | undefined, kept: Kept, isHeld: boolean) {
  const { facts, before, changes, findings, ruleRoom } = now;
  const wording = useWording([facts, before ?? facts, draft?.facts ?? facts].some(hasGatewayApi));
  const { calls } = facts;
  const { reserved, cells, headroom } = kept;
  const lagging = useHeld(calls, isHeld);
  const showsCauses = useCan('seeCauses');
  const reached = useApplication((s) => (showsCauses ? undefined : s.reached));
  const opened = useShownChoice(
    'card',
    useDiagram((s) => s.opened),
  );
  const savesHeight = !useCan('growTall');
  const shelves = useDiagram((s) => s.shelves);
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
      savesHeight,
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
      savesHeight,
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

/** Returns the Namespaces of the shown state. An empty one is drawn only for its rules, for a task, for a draft, or for the outlines of what it had. */
function useNamespaces(
  { facts, before, changes, ruleRoom }: NowState,
  drafting: Drafting | undefined,
) {
  const named = useTaskNamespace();
  return useMemo(() => {
    const { draft, is } = drafting ?? {};
    const states = [facts, draft?.facts ?? facts];
    const wanted = [
      ...ruleRoom.framed,
      ...(draft?.ruleRoom.framed ?? []),
      ...(named ? [named] : []),
    ];
    const marked = new Set([...wanted, ...[...changes.objects.keys()].map(namespaceInKey)]);
    const [present, drafted] = states.map(
      ({ namespaces }) => new Set(namespaces.map(({ name }) => name)),
    );
    return namespacesAmong(states[Number(is === 'shown')]!, [before ?? facts, ...states], wanted)
      .filter(({ name }) => [present!, drafted!, marked].some((names) => names.has(name)))
      .map((ns) => ({ ns, isEmpty: !present!.has(ns.name) }));
  }, [facts, before, changes, ruleRoom, drafting, named]);
}

/** A lesson gives the room of the cluster's own folded Namespaces to its subject. */
function useWithoutSystem(all: ReturnType<typeof useNamespaces>, open: ReadonlySet<string>) {
  const spreadsOut = useCan('spreadOut');
  const isBrief = usePanes(
    (panes) => !spreadsOut && panes.visible.length > 0 && !panes.hasAllControls,
  );
  return useMemo(() => {
    const own = all.filter(({ ns }) => !ns.system || open.has(ns.name));
    return isBrief && own.length > 0 ? own : all;
  }, [all, isBrief, open]);
}

/** Lays the application out. Nothing changes its column while the pointer is on a thing (`pointed` is its id) or while a request is drawn. */
export function useFrames(
  { now, drafting }: { readonly now: NowState; readonly drafting: Drafting | undefined },
  { width, height, stacked, alone, staysFull }: Panel & { readonly staysFull: boolean },
  pointed: string | undefined,
  found: readonly string[],
): Frames {
  const { facts, findings, ruleRoom } = now;
  const draft = drafting?.draft;
  const unapplied = drafting?.is === 'applied' ? undefined : drafting;
  const { subject } = unapplied?.draft ?? now;
  const holding = useApplication((s) => drafting?.is === 'shown' || s.holding);
  const slots = useSlots(now, holding || pointed?.startsWith('Pod/') === true);
  const hasSurplus = facts.namespaces.some(
    (ns) => !ns.system && ns.workloads.some((w) => slots(w).length > w.wanted),
  );
  const { kept, refit, makeWay } = useKept({ width, height }, now.at, drafting, hasSurplus);
  const own = useSetting(now, draft, kept, holding || pointed !== undefined);
  const { open, essential } = useOpen(now, draft, found);
  const all = useWithoutSystem(useNamespaces(now, drafting), open);
  const chip = unapplied?.draft.chip;
  const setting = useMemo(() => {
    const { leavesRoom } = kept;
    const whole = { ...own, stacked, staysFull, leavesRoom, ...(chip && { chip }) };
    return draft ? withRoomFor(whole, draft) : whole;
  }, [own, stacked, staysFull, draft, kept, chip]);
  const sheetsIn = useMemo(() => sheetsByRoom(setting), [setting]);
  const isWhole = !use(PicturePlace).scrolls;
  const usual = useTypeScale();
  // Callouts and open rules need the room that a larger drawing would take, and so does what is still to be written.
  const growth =
    findings.length + ruleRoom.framed.length > 0 ? 1 : GROWTH[alone ? 'alone' : 'page'];
  const most = draft?.isFirst ? roomyScale(width, usual) : usual * growth;
  const layout = useMemo(() => {
    const sheetOf = unapplied
      ? sharedSheets(facts, { ...setting, slots }, unapplied)
      : (ns: AppNamespace, isOpen: boolean, room: Size) => sheetsIn(room).of(ns, isOpen, slots);
    const drawing = (names: ReadonlySet<string>) => (room: Size) =>
      stack(
        all.map(({ ns, isEmpty }) =>
          sheetOf(ns, (ns.complete && names.has(ns.name)) || isEmpty, room),
        ),
      );
    const room = { width, height };
    if (height === Infinity) return { frames: drawing(open)(room), room, scale: 1, canGrow: false };
    const fit = (names: ReadonlySet<string>, ceiling: number): Scaled =>
      largestScaled(room, { usual, most: Math.min(most, ceiling), isWhole }, drawing(names));
    const whole = fit(open, kept.scale);
    const names = essential.size < open.size && hides(whole, subject) ? essential : open;
    const scaled = names === open ? whole : fit(names, kept.scale);
    return { ...scaled, canGrow: kept.scale < most && fit(names, most).scale > scaled.scale };
  }, [
    facts,
    all,
    unapplied,
    setting,
    subject,
    width,
    height,
    usual,
    isWhole,
    most,
    kept,
    sheetsIn,
    slots,
    open,
    essential,
  ]);
  useKeeping(kept, layout);
  return { ...layout, subject, refit, makeWay };
}
