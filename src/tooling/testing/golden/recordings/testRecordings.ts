import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { RecordedPart } from '../../recordedPart.ts';
import { isInPart } from '../../recordedPart.ts';
import { COPIES, readExpected, violations } from '../expectedList.ts';
import type { GoldenKind } from '../GoldenKind.ts';
import { replayKind } from '../replayKind.ts';

/** Declares the test of a collection. Each has its own file, so that they run in parallel. */
export function testRecordings(golden: GoldenKind, part: RecordedPart = 'all'): void {
  const { kind } = golden;
  it(`the listed recordings of ${kind} replay equally`, { timeout: 600_000 }, async () => {
    const outcomes = await replayKind(golden, join(COPIES, kind), (name) => isInPart(name, part));
    const listed = [...readExpected()].filter((key) =>
      isInPart(key.slice(kind.length + 1).split('#')[0]!, part),
    );
    expect(outcomes).not.toEqual([]);
    expect(violations(kind, outcomes, new Set(listed))).toEqual([]);
  });
}
