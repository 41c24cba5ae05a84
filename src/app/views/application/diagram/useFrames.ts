import { useEffect, useMemo, useReducer, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Application } from '../../../../protocol/application.ts';
import type { Size } from '../../../base/kit/geometry.ts';
import { pageClock } from '../../../base/kit/pageClock.ts';
import { useIsPinned } from '../../../base/kit/pinnable.ts';
import { useTypeScale } from '../../../base/kit/typeScale.ts';
import { useHeld } from '../../../base/kit/useHeld.ts';
import { activeVerdicts, useEditor } from '../../../base/stores/editorStore.ts';
import { useCausesHidden } from '../../../base/stores/lessonStore.ts';
import { useProblems } from '../../../base/stores/problemStore.ts';
import { workloadNamed } from '../../../base/stores/workloads.ts';
import { useApplication } from '../../../base/stores/applicationStore.ts';
import { hasGatewayApi, usePicture } from '../gateway/usePicture.ts';
import { useDiagram } from './diagramStore.ts';
import { openByThemselves } from './folding.ts';
import type { Setting } from './layout/Drawing.ts';
import { namespaceInKey } from './layout/keys.ts';
import { stack } from './layout/places.ts';
import { largestScaled, type Scaled } from './layout/scales.ts';
import { sheetsByRoom } from './layout/Sheets.ts';
import { Slots } from './layout/Slots.ts';
import { fillingLayout } from './layout/fillingLayout.ts';
import { useShownChoice } from '../../../base/screen/shownChoices.ts';

/** The diagram's panel. In a scrolling page its height is infinite. `alone`: it is a slide, a presentation or a block. */
export type Panel = Pick<Setting, 'width' | 'height' | 'stacked'> & {
  readonly alone: boolean;
  /** It takes whichever layout fills it best. Pictures that are compared must keep the same one. */
  readonly fills?: boolean | undefined;
};

/** How much larger than the type around it a small application is drawn. */
const GROWTH = { page: 1.4, alone: 2 };

const WITH_GATEWAYS = ['diagram', 'gateway'] as const;

/** Returns the slots of all Pods. Gaps stay open while `held`. */
function useSlots(facts: Application, held: boolean): Setting['slots'] {
  const [slots] = useState(() => new Slots(() => pageClock.now()));
  const [closed, close] = useReducer(() => pageClock.now(), 0);
  const read = useMemo((): Setting['slots'] => {
    slots.update(facts.namespaces.flatMap((ns) => ns.workloads));
    slots.closeGaps(closed);
    return (workload) => slots.of(workload);
  }, [slots, facts.namespaces, closed]);
  const { due } = slots;
  useEffect(() => {
    if (held || due === Infinity) return;
    return pageClock.after(due - pageClock.now() + 10, close);
  }, [due, held]);
  return read;
}

/** Returns the names of the open Namespaces. One that has opened by itself stays open. */
function useOpen({ namespaces }: Application, found: readonly string[]): ReadonlySet<string> {
  const [earlier] = useState(() => new Set<string>());
  const unfolded = useApplication((s) => s.unfolded);
  const needed = useApplication((s) => s.needed);
  const findings = useProblems();
  const verdicts = useEditor(activeVerdicts);
  return useMemo(() => {
    const troubled = findings.map((f) => f.at);
    const keys = [...troubled, ...needed, ...verdicts.map((v) => v.object ?? '')];
    for (const name of openByThemselves(namespaces, keys)) earlier.add(name);
    const wanted = new Set([...troubled, ...found].map((key) => namespaceInKey(key)));
    const isOpen = (name: string) => unfolded[name] ?? (earlier.has(name) || wanted.has(name));
    return new Set(namespaces.flatMap((ns) => (ns.complete && isOpen(ns.name) ? ns.name : [])));
  }, [namespaces, earlier, unfolded, needed, findings, verdicts, found]);
}

/** Lays the application out. Nothing changes its column while the pointer is on a thing (`pointed` is its id) or while a request is drawn. */
export function useFrames(
  facts: Application,
  { width, height, stacked, alone, fills, staysFull }: Panel & { readonly staysFull: boolean },
  pointed: string | undefined,
  found: readonly string[],
): Scaled {
  const hasGateways = hasGatewayApi(facts);
  const { t, i18n, ready } = useTranslation(hasGateways ? WITH_GATEWAYS : 'diagram');
  const picture = usePicture(hasGateways);
  const gatewayPicture = ready ? picture : undefined;
  const holding = useApplication((s) => s.holding);
  const held = holding || pointed !== undefined;
  const settled = useHeld(facts.calls, held);
  const slots = useSlots(facts, holding || pointed?.startsWith('Pod/') === true);
  const open = useOpen(facts, found);
  const findings = useProblems();
  const hidden = useCausesHidden();
  const reached = useApplication((s) => (hidden ? s.reached : undefined));
  const opened = useShownChoice(
    'card',
    useDiagram((s) => s.opened),
  );
  const shelves = useDiagram((s) => s.shelves);
  const language = i18n.language === 'ko' ? 'ko' : 'en';
  const say = useMemo(() => remembered((key, values) => t(key, { ...values })), [t]);
  const { calls, namespaces } = facts;
  const isSlide = useIsPinned();
  const form = useMemo(() => ({ stacked, staysFull, isSlide }), [stacked, staysFull, isSlide]);
  const sheetsIn = useMemo(
    () =>
      sheetsByRoom({
        ...form,
        language,
        calls,
        settled,
        findings,
        opened,
        shelves,
        gatewayPicture,
        t: say,
        chip: workloadNamed,
        reached: reached && new Set(reached),
      }),
    [form, language, calls, settled, findings, opened, shelves, say, reached, gatewayPicture],
  );
  const usual = useTypeScale();
  const hasCallouts = findings.length > 0;
  // The callouts of problems need the room that a larger drawing would take.
  const most = hasCallouts ? usual : usual * (alone ? GROWTH.alone : GROWTH.page);
  return useMemo(() => {
    const all = namespaces.toSorted((a, b) => Number(a.system) - Number(b.system));
    const draw = (room: Size) =>
      stack(all.map((ns) => sheetsIn(room).of(ns, open.has(ns.name), slots)));
    const room = { width, height };
    if (height === Infinity) return { frames: draw(room), room };
    const scaled = largestScaled(room, { usual, most }, draw);
    return fills ? fillingLayout(scaled, { panel: room, hasCallouts }, draw) : scaled;
  }, [namespaces, width, height, usual, most, fills, hasCallouts, sheetsIn, slots, open]);
}

const TEXTS_MAX = 5_000;

/** Caches a translation, which would otherwise take most of a layout's time. */
function remembered(t: Setting['t']): Setting['t'] {
  const texts = new Map<string, string>();
  return (key, values) => {
    const id = values ? key + Object.values(values).join('\n') : key;
    if (texts.size >= TEXTS_MAX) texts.clear();
    if (!texts.has(id)) texts.set(id, t(key, values));
    return texts.get(id)!;
  };
}
