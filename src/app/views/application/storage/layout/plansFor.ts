import type { Place } from '../../../../base/draw/Place.ts';
import { clamp, type Size } from '../../../../base/kit/geometry.ts';
import { boardRow, chooseLanes } from '../facts/lanes.ts';
import type { StorageFacts } from '../facts/StorageFacts.ts';
import type { Telling } from '../facts/words.ts';
import { tallBoard, wideBoard } from './boardPlan.ts';
import { withFoot } from './margins.ts';
import { type Plan, SMALL } from './Plan.ts';
import { tallPlan } from './tallPlan.ts';
import { widePlan } from './widePlan.ts';

/** In a narrower room the picture runs downward, px. */
export const WIDE_FROM = 710;

/** The most rows of the wide picture and of a board. */
export const ROWS_MAX = 5;

/** The room that a lane of the tall picture needs with its walls. */
const TALL_LANE = 180;

/** The explanations are hidden before the picture shrinks below this share of its size. */
const ROOMY_FROM = 0.94;

interface Options {
  /** The path that the reader has chosen. */
  readonly path?: string | undefined;
  /** The reader can choose another path, so the tall picture shows only one. */
  readonly isLive?: boolean | undefined;
  readonly hasCallout?: boolean;
  /** The facts of the run beside it. Both get one size, so that what has not changed lines up. */
  readonly other?: StorageFacts | undefined;
}

interface Form extends Options {
  readonly isWide: boolean;
  readonly isDense: boolean;
  readonly most: number;
  /** The width of the room, and the greatest width of a plan that is legible in it. */
  readonly width: number;
  readonly legibleWidth: number;
}

function planOf(telling: Telling, form: Form): Plan {
  const { path, isLive = false, hasCallout = false, isWide, isDense, legibleWidth } = form;
  const { facts, whatIf } = telling;
  const setting = { ...telling, isDense, most: form.most, keepsPairRoom: !!form.other?.claims[0] };
  const width = Math.min(form.width, legibleWidth);
  const pending = whatIf ? undefined : boardRow(facts, path);
  if (pending) {
    const wide = isWide && wideBoard(pending, hasCallout, setting);
    return wide && wide.width <= legibleWidth
      ? wide
      : tallBoard(pending, clamp(width, 340, 760), setting);
  }
  const { lanes, omitted } = chooseLanes(facts, {
    path,
    most: Math.min(
      form.most,
      isWide ? ROWS_MAX : clamp(Math.floor(legibleWidth / TALL_LANE), 2, 3),
    ),
    isOnly: isLive && !isWide,
    hasContainers: whatIf?.event === 'container',
  });
  const plan = isWide ? widePlan(lanes, setting) : tallPlan(lanes, clamp(width, 370, 440), setting);
  return withFoot(plan, lanes, omitted, setting);
}

/** Returns the ways to draw the picture in a room, from the fullest to the most compact. */
export function plansFor(
  telling: Telling,
  room: Size,
  place: Place,
  options: Options = {},
): readonly Plan[] {
  const { width } = room;
  const legibleWidth = (width * SMALL) / place.leastText;
  const planned = (most: number, isDense: boolean, isWide = width >= WIDE_FROM): Plan => {
    const form = { ...options, most, isDense, isWide, width, legibleWidth };
    const plan = planOf(telling, form);
    if (!options.other) return plan;
    const beside = planOf({ ...telling, facts: options.other }, { ...form, other: telling.facts });
    return {
      ...plan,
      width: Math.max(plan.width, beside.width),
      height: Math.max(plan.height, beside.height),
    };
  };
  const full = planned(ROWS_MAX, false);
  // On a phone, the controls below the picture should stay in view.
  const isRoomy = Number.isFinite(room.height) && full.height * ROOMY_FROM <= room.height;
  return [
    ...(isRoomy ? [full] : []),
    planned(ROWS_MAX, true),
    // Rows are dropped only where scrolling is impossible. A contrast needs at least two.
    ...(place.scrolls
      ? []
      : [...[4, 3, 2].map((most) => planned(most, true)), planned(2, true, false)]),
  ];
}
