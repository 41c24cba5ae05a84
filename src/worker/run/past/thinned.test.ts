import { describe, expect, it } from 'vitest';
import type { KeyframeAt } from './Branch.ts';
import { GAP_STEPS, KEPT_BYTES, thinned, thinSpans, withinBytes } from './thinned.ts';

const MADE_EVERY = 20_000;

/** Returns the keyframes of `steps` steps, thinned with each new one; a step takes 4 ms. */
function past(steps: number): readonly KeyframeAt[] {
  let kept: readonly KeyframeAt[] = [];
  for (let step = 0; step <= steps; step += MADE_EVERY) {
    const frame = { stamp: { at: step * 4000, seq: step, step } } as KeyframeAt;
    kept = thinned([...kept, frame]);
  }
  return kept;
}

function gaps(k: readonly KeyframeAt[]): readonly number[] {
  return k.slice(1).map((f, i) => f.stamp.step - k[i]!.stamp.step);
}

describe('the past', () => {
  it('[WO21] of a day has a keyframe every 80,000 steps at most, and of an hour all that it needs', () => {
    const day = past(21_000_000);
    expect(Math.max(...gaps(day))).toBeLessThanOrEqual(GAP_STEPS);
    expect(day.length).toBeLessThan(300);
    expect(thinSpans(day)).toEqual([]);
    expect(day[0]!.stamp.step).toBe(0);
    expect(gaps(day).slice(-8)).toEqual(Array.from({ length: 8 }, () => MADE_EVERY));
  });

  it('[WO21] of a controller that loops on a large object is thin, and what came before is not', () => {
    const [quiet, bytes] = [50, 10 << 20];
    let kept: readonly KeyframeAt[] = [];
    for (let i = 0; i < 300; i++) {
      const marks = { stored: 1000 * i + bytes * Math.max(0, i - quiet) };
      const frame = { stamp: { step: i * MADE_EVERY }, marks } as KeyframeAt;
      kept = withinBytes([...kept, frame], KEPT_BYTES.current);
    }
    expect(gaps(kept).slice(0, quiet)).toEqual(Array.from({ length: quiet }, () => MADE_EVERY));
    expect(kept.length - 1 - quiet).toBeLessThanOrEqual(KEPT_BYTES.current / bytes);
    expect(gaps(kept).at(-1)).toBeLessThanOrEqual(16 * MADE_EVERY);
  });

  it('[WO21] of ten days is bounded: what is older is thin, and says so', () => {
    const long = past(210_000_000);
    expect(long.length).toBeLessThan(310);
    const spans = thinSpans(long);
    expect(spans).toHaveLength(1);
    expect(spans[0]!.from).toBe(0);
    const newest = long.at(-1)!.stamp.at;
    expect(newest - spans[0]!.until).toBeGreaterThanOrEqual(86_400e6);
    expect(newest - spans[0]!.until).toBeLessThan(87_400e6);
  });
});
