import { join } from 'node:path';
import { expect, it } from 'vitest';
import { COPIES, readExpected, violations } from '../expectedList.ts';
import type { GoldenKind } from '../GoldenKind.ts';
import { replayKind } from '../replayKind.ts';

/** Declares the test of a collection. Each has its own file, so that they run in parallel. */
export function testRecordings(golden: GoldenKind): void {
  const { kind } = golden;
  it(`the listed recordings of ${kind} replay equally`, { timeout: 600_000 }, async () => {
    const outcomes = await replayKind(golden, join(COPIES, kind));
    expect(violations(kind, outcomes, readExpected())).toEqual([]);
  });
}
