import type { Size } from '../../../../base/kit/geometry.ts';
import type { Placed } from '../../diagram/layout/places.ts';
import { facesInOrder } from '../../overview/Overview.ts';
import { droppedNames, widest } from './cuts.ts';
import { extentOf } from './extentOf.ts';
import { type Host, legibleScale } from './Host.ts';
import { layOutDetails } from './layOutDetails.ts';
import { layOutOverview } from './layOutOverview.ts';
import type { Stills } from './Stills.ts';

/** A diagram that is to be drawn, among the states that share its layout. */
export interface ShownStill {
  readonly stills: Stills;
  /** The index of the state that is drawn. */
  readonly shown: number;
  /** This state or another has a request. */
  readonly hasRequest: boolean;
}

/** A slide that keeps room for its neighbors still spans this share of its box, across or down. */
const SPAN_MIN = 0.7;

const united = (lists: readonly (readonly string[])[]): string[] => [...new Set(lists.flat())];

/** Returns what must be the same on slides that share a layout, because it is drawn on all of them. */
function settingOf({ stills: { namespace, ruleRoom }, hasRequest }: ShownStill): string {
  return JSON.stringify([namespace, ruleRoom?.framed, hasRequest]);
}

/** Returns the states of consecutive slides, beginning with the one that the first is compared with. */
function joined(slides: readonly ShownStill[]): Stills {
  const all = slides.map(({ stills }) => stills);
  const first = all[0]!;
  return {
    ...first,
    states: [...first.states, ...all.slice(1).map(({ states }) => states.at(-1)!)],
    subject: united(all.map(({ subject }) => subject)),
    focus: all.every(({ focus }) => focus.length > 0) ? united(all.map(({ focus }) => focus)) : [],
    lit: united(all.map(({ lit }) => lit)),
    hasBrowser: all.some(({ hasBrowser }) => hasBrowser),
    hasRollouts: all.some(({ hasRollouts }) => hasRollouts),
    ruleRoom: first.ruleRoom && {
      ...first.ruleRoom,
      refused: united(all.map(({ ruleRoom }) => ruleRoom?.refused ?? [])),
    },
  };
}

const spanOf = (size: Size, box: Size): number =>
  Math.max(size.width / box.width, size.height / box.height);

/** Returns what the last state of a diagram leaves out in any room. */
function unfocused(stills: Stills): string {
  return droppedNames(stills.states.at(-1)!.facts, widest(stills).at(-1)!).join();
}

/** Returns whether a slide goes on with the example and the focus of the previous one. It lays nothing out, which is slow. */
function continues(previous: ShownStill, slide: ShownStill): boolean {
  if (slide.shown === 0 || settingOf(slide) !== settingOf(previous)) return false;
  return unfocused(joined([previous, slide])) === unfocused(slide.stills);
}

/** Returns what some frames draw and in which form, wherever it is. */
function contentOf(frames: readonly Placed[]): string[] {
  return frames
    .flatMap(({ sheet }) => sheet.things)
    .filter(({ id, shape }) => shape !== 'note' || id.endsWith('#selector'))
    .map(({ id, shape }) => `${id} ${shape}`)
    .sort();
}

/** Returns what each state shows, and the shares of the legible size and of the least span that it reaches. */
function looksOf(stills: Stills, host: Host) {
  const details = layOutDetails(stills, host);
  if (!details) {
    const { states, share } = layOutOverview(stills, host);
    return states.map((state) => ({
      content: facesInOrder(state)
        .flatMap(({ own }) => own.map(({ card }) => card.key))
        .sort()
        .join(),
      size: Math.min(1, share),
      span: 1,
    }));
  }
  const { states, neighbors, lacksDetails, bounds, box } = details;
  const scale = 1 / spanOf({ width: bounds.w, height: bounds.h }, box);
  return states.map((frames, i) => {
    const own = { ...stills, states: [stills.states[i]!] };
    const { w, h } = extentOf([frames], own, neighbors?.slice(i, i + 1)).bounds;
    return {
      content: JSON.stringify([contentOf(frames), neighbors?.[i]!.cards.length, lacksDetails]),
      size: Math.min(1, scale / legibleScale(host.place)),
      span: Math.min(1, (scale * spanOf({ width: w, height: h }, box)) / SPAN_MIN),
    };
  });
}

/**
 * Returns one of some consecutive slides with the states of its neighbors. Slides share a layout for as
 * long as each of them shows the same as it would alone, and stays legible.
 */
export function sharedStills(
  slides: readonly ShownStill[],
  index: number,
  host: Host,
): Pick<ShownStill, 'stills' | 'shown'> {
  const alone: ReturnType<typeof looksOf> = [];
  const mayShare = (from: number, to: number): boolean => {
    const some = slides.slice(from, to + 1);
    if (!continues(slides[to - 1]!, slides[to]!)) return false;
    const looks = looksOf(joined(some), host).slice(-some.length);
    return some.every(({ stills }, i) => {
      const own = (alone[from + i] ??= looksOf(stills, host).at(-1)!);
      const { content, size, span } = looks[i]!;
      return content === own.content && size >= own.size && span >= own.span;
    });
  };
  let from = index;
  while (from > 0 && continues(slides[from - 1]!, slides[from]!)) from--;
  let to = from;
  for (; to + 1 < slides.length; to++) {
    if (mayShare(from, to + 1)) continue;
    if (to >= index) break;
    from = to + 1;
  }
  return { stills: joined(slides.slice(from, to + 1)), shown: slides[from]!.shown + index - from };
}
