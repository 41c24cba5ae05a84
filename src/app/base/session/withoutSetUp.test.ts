import { expect, it } from 'vitest';
import type { Effects } from '../../../protocol/effects.ts';
import type { PastRow } from '../../../protocol/rows.ts';
import { writeRows } from '../stores/clusterStore.ts';
import { useOpenItem } from '../item/itemStore.ts';
import { withoutSetUp } from './withoutSetUp.ts';

it("only the learner's actions are marked in a lesson", () => {
  const rows = { nodes: [], components: [], pods: [], objects: [], events: [], gone: {} };
  writeRows(rows, { past: { from: 5e6 } as PastRow });
  const [prepared, own] = [{ at: 4e6 }, { at: 5e6 }] as Effects[];
  expect(withoutSetUp(prepared)).toBe(prepared);
  useOpenItem.setState({ item: 'lesson' });
  expect([prepared, own].map(withoutSetUp)).toEqual([undefined, own]);
});
