import type { CSSProperties } from 'react';
import type { Drawing } from './drawing.ts';
import type { Leg } from './legs.ts';
import { legOf } from './legs.ts';
import type { Step } from './steps.ts';

/** A step in which something travels, with its index. */
export interface Travel {
  readonly i: number;
  readonly step: Step;
  readonly leg: Leg;
}

/** A `late` leg begins after this part of its step. */
const LATE = 0.4;

/** Returns the classes of a packet on its way back; '' on its way out. */
export function toneOf({ kind }: Step): string {
  if (kind === 'fail' || kind === 'bounce') return 'hollow reset';
  return kind === 'reply' ? 'hollow' : '';
}

/** Returns the steps up to the current one in which something travels. */
export function travelled(d: Drawing): readonly Travel[] {
  return d.steps.slice(0, d.beat + 1).flatMap((step, i) => {
    const leg = legOf(d, step);
    return leg ? { i, step, leg } : [];
  });
}

/** Returns the timing of a leg while its step moves. */
export function timingOf(d: Drawing, { i, leg }: Travel): CSSProperties | undefined {
  return d.timing(i, leg.motion === 'late' ? LATE : 0);
}

/** Returns the request's whole way out as one path. */
export function wayOut(d: Drawing): string {
  const legs = travelled(d).filter(({ step }) => toneOf(step) === '');
  return legs.map(({ leg }) => leg.d).join('');
}
