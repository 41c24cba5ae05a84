import type { MessageLook } from './messageMark.ts';
import type { Route } from './route.ts';
import { along } from './route.ts';

/** A moving message as it is drawn. Times are in ms on the animation clock. */
export interface Course {
  readonly look: MessageLook;
  readonly start: number;
  readonly ms: number;
  /** The time until which it is visible. */
  readonly until: number;
  readonly lit: boolean;
  readonly lost: boolean;
}

/** At which share of its way a lost message stops. */
const LOST_AT = 0.55;

/** The `--e-go` easing: slow at the start and end, fast in between. */
function eased(t: number): number {
  return t < 0.5 ? 4 * t * t * t : 1 - (-2 * t + 2) ** 3 / 2;
}

/** Returns the progress, 0 … 1. With `still` (reduced motion) a mark stays at mid-line. */
export function courseProgress(c: Course, now: number, still: boolean): number {
  const t = still ? 0.5 : Math.min((now - c.start) / c.ms, 1);
  const even = c.look.line === 'data' && !c.lit;
  return (even ? t : eased(t)) * (c.lost ? LOST_AT : 1);
}

/** Returns whether a mark is within `reach` px of a point of the diagram. */
export function isNear(
  r: Route,
  share: number,
  x: number,
  { y, reach }: { readonly y: number; readonly reach: number },
): boolean {
  const [cx, cy] = along(r, share);
  return Math.hypot(cx - x, cy - y) <= reach;
}
