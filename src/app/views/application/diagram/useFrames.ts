import { useEffect, useMemo, useReducer, useState } from 'react';
import type { AppNamespace } from '../../../../protocol/application.ts';
import { clamp } from '../../../base/kit/geometry.ts';
import { pageClock } from '../../../base/kit/pageClock.ts';
import { useHeld } from '../../../base/kit/useHeld.ts';
import { can } from '../../../base/stores/permissions.ts';
import { useApplication } from '../../../base/stores/applicationStore.ts';
import { SUBJECT_W } from '../focus/neighborsOf.ts';
import { withGonePods } from './changes/withGonePods.ts';
import type { Brevity, Setting } from './layout/Drawing.ts';
import { SINGLE_BELOW } from './layout/frames.ts';
import { namespaceInKey } from './layout/keys.ts';
import { stack } from './layout/places.ts';
import { boxOfFrames, scaleFor, WIDTHS } from './layout/scales.ts';
import { Sheets } from './layout/Sheets.ts';
import { Slots } from './layout/Slots.ts';
import { namespacesAmong, unitedApplication, unitedCalls } from './layout/united.ts';
import { type Kept, type Scaled, useKeeping, useKept } from './useKept.ts';
import { useTaskNamespace } from './useTaskNamespace.ts';
import { sharedSheets, withRoomFor } from './sharedSheets.ts';
import type { NowState, Panel, States } from './states.ts';
import type { Shown } from './useShown.ts';
import { TOP_FREE } from '../focus/surround.ts';

/** The most that the subject of a focus takes of a wide box. */
const SUBJECT_MAX = 640;

/** Where the frames are drawn. A `part` is a focus, whose neighbors take a width `beside` it. */
interface Ground {
  readonly panel: Panel;
  readonly part: { readonly beside: number; readonly endsAt: Brevity['endsAt'] } | undefined;
}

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

/** Returns the part of a setting that is the same in every box. */
function useSetting(
  now: NowState,
  { wording, state: { reached } }: Shown,
  kept: Kept,
  isHeld: boolean,
) {
  const { facts, before, changes, findings, ruleRoom } = now;
  const { calls } = facts;
  const lagging = useHeld(calls, isHeld);
  return useMemo(() => {
    const { reserved, cells, headroom, leavesRoom } = kept;
    return {
      ...wording,
      ...({ reserved, cells, headroom, leavesRoom } as const),
      ...({ calls, findings, changes, ruleRoom, reached } as const),
      settled: unitedCalls(before?.calls ?? [], lagging),
      missesCalls: !can('seeInside'),
      earlier: before ? [before] : [],
      later: [],
    };
  }, [wording, calls, findings, changes, kept, before, lagging, reached, ruleRoom]);
}

/** The live layout. */
interface Frames extends Scaled {
  /** The keys of what the last action is about. */
  readonly subject: readonly string[];
  /** A new layout would be larger. */
  readonly canGrow: boolean;

  /** Keeps room above the edge of a frame. */
  readonly makeWay: (namespace: string, headroom: number) => void;
}

/** Returns the Namespaces of the shown state. An empty one is drawn only for its rules, for a task, for a draft, or for the outlines of what it had. */
function useNamespaces(
  { now: { facts, before, changes, ruleRoom }, drafting }: States,
  named: string,
) {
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
    return namespacesAmong(
      states[Number(is === 'shown')]!,
      [before ?? facts, ...states],
      wanted,
    ).filter(({ name }) => [present!, drafted!, marked].some((names) => names.has(name)));
  }, [facts, before, changes, ruleRoom, drafting, named]);
}

/** Returns the scale that suits the objects of all states. */
function fittingScale({ now, drafting }: States, { panel: { box, scales }, part }: Ground): number {
  const { facts, findings, ruleRoom } = now;
  const { namespaces } = unitedApplication(drafting ? [facts, drafting.draft.facts] : [facts]);
  // Callouts and open rules need the room that a larger drawing would take, and so does what is still to be written.
  const isBusy =
    findings.some(
      ({ at }) => !part || namespaces.some(({ name }) => name === namespaceInKey(at)),
    ) || ruleRoom.framed.length > 0;
  const isGrowing = drafting?.draft.isFirst === true;
  const limits =
    isBusy || isGrowing ? { ...scales, most: Math.max(scales.least, scales.usual) } : scales;
  return scaleFor(
    namespaces,
    box,
    limits,
    isGrowing ? WIDTHS.three : part && SUBJECT_W + part.beside,
  );
}

/** Lays the details out. Nothing changes its column while the pointer is on a thing (`pointed` is its id) or while a request is drawn. */
export function useFrames(
  states: States,
  shown: Shown,
  ground: Ground,
  pointed: string | undefined,
): Frames {
  const { now, drafting } = states;
  const { panel, part } = ground;
  const { facts } = now;
  const draft = drafting?.draft;
  const unapplied = drafting?.is === 'applied' ? undefined : drafting;
  const { subject } = unapplied?.draft ?? now;
  const holding = useApplication((s) => drafting?.is === 'shown' || s.holding);
  const slots = useSlots(now, holding || pointed?.startsWith('Pod/') === true);
  const hasSurplus = facts.namespaces.some(
    (ns) => !ns.system && ns.workloads.some((w) => slots(w).length > w.wanted),
  );
  const { kept, makeWay } = useKept(panel.box, now.at, drafting, hasSurplus);
  const own = useSetting(now, shown, kept, holding || pointed !== undefined);
  const named = useTaskNamespace();
  const isFolded =
    shown.all.namespaces.some(({ name }) => name === named) && !shown.open.has(named);
  const all = useNamespaces(states, part || isFolded ? '' : named);
  const fitting = fittingScale(states, ground);
  const scale = Math.min(fitting, kept.scale);
  const each = boxOfFrames(panel.box, scale, all.length);
  const isPart = part !== undefined && each.height < Infinity;
  const isBetween = part !== undefined && part.beside > 0;
  const width = isBetween ? clamp(each.width - part.beside, SINGLE_BELOW, SUBJECT_MAX) : each.width;
  const height = each.height + (part && now.ruleRoom.framed.length === 0 ? TOP_FREE : 0);
  const stacked = panel.box.stacked && !isBetween;
  const [chip, endsAt] = [unapplied?.draft.chip, part?.endsAt];
  const savesHeight = panel.savesHeight === true || isPart;
  const dropsNotes = panel.dropsNotes === true || isPart;
  const setting = useMemo(() => {
    const brevity = endsAt && { endsAt };
    const whole = {
      ...own,
      width,
      height,
      stacked,
      brevity,
      savesHeight,
      dropsNotes,
      ...(chip && { chip }),
    };
    return draft ? withRoomFor(whole, draft) : whole;
  }, [own, width, height, stacked, endsAt, savesHeight, dropsNotes, draft, chip]);
  const sheets = useMemo(() => new Sheets(setting), [setting]);
  const boxHeight = Math.floor(panel.box.height / scale);
  const layout = useMemo(() => {
    const sheetOf = unapplied
      ? sharedSheets(facts, { ...setting, slots }, unapplied)
      : (ns: AppNamespace) => sheets.of(ns, slots);
    return { frames: stack(all.map(sheetOf)), box: { width, height: boxHeight }, scale };
  }, [facts, all, unapplied, setting, sheets, slots, width, boxHeight, scale]);
  useKeeping(kept, layout);
  return { ...layout, subject, makeWay, canGrow: fitting > scale };
}
