import { describe, expect, it } from 'vitest';
import type { WhyAnswer } from '../../../protocol/answers.ts';
import { fateOf, walkOf } from './walk.ts';

const TAINTED = { plugin: 'TaintToleration', code: 'Unschedulable', reasons: ['tainted'] };
const FULL = { plugin: 'NodeResourcesFit', code: 'Unschedulable', reasons: ['Insufficient cpu'] };
const filters = ['TaintToleration', 'NodeResourcesFit'].map((plugin) => ({ plugin, refused: [] }));
const scores = [
  { plugin: 'TaintToleration', weight: 3, raw: [0, 0], normalized: [100, 100] },
  { plugin: 'ImageLocality', weight: 1, raw: [0, 0], normalized: [0, 0] },
  { plugin: 'NodeResourcesFit', weight: 1, raw: [60, 80], normalized: [60, 80] },
];

/** Four nodes: one tainted, one full, two that fit. */
const ANSWER = {
  attempts: [],
  zones: ['', '', '', ''],
  table: {
    nodes: ['a', 'b', 'c', 'd'],
    first: [FULL, TAINTED, undefined, undefined],
    feasible: [2, 3],
    filters,
    scores,
    total: [360, 380],
    best: [3],
  },
} as unknown as WhyAnswer;

describe('a walk through the table', () => {
  const walk = walkOf(ANSWER, 'now')!;

  it('drops the nodes that were not sampled first, without a refusal', () => {
    const decision = {
      nodes: 4,
      notSampled: 2,
      refused: [],
      feasible: ['c', 'd'],
      scores,
      best: ['d'],
    };
    const sampled = walkOf({ ...ANSWER, decision } as unknown as WhyAnswer, 'then')!;
    expect(sampled.rows[1]).toMatchObject({ point: 'sample', left: 2 });
    expect(['a', 'c'].map((node) => fateOf(sampled, 1, node).state)).toEqual(['out', 'in']);
  });

  it('goes from all nodes over the filters that refuse and the plugins that give points', () => {
    expect(walk.rows.map((r) => `${r.point} ${r.plugin} ${r.left}`)).toEqual([
      'all  4',
      'filter TaintToleration 3',
      'filter NodeResourcesFit 2',
      'score TaintToleration 2',
      'score NodeResourcesFit 2',
      'total  2',
    ]);
  });

  it('lets nodes drop out, then their points grow, then the best one is taken', () => {
    const states = (row: number) => ['a', 'b', 'c', 'd'].map((n) => fateOf(walk, row, n).state);
    expect(states(0)).toEqual(['in', 'in', 'in', 'in']);
    expect(states(1)).toEqual(['in', 'leaves', 'in', 'in']);
    expect(states(2)).toEqual(['leaves', 'out', 'in', 'in']);
    expect(states(5)).toEqual(['out', 'out', 'in', 'best']);
    expect([3, 4].map((row) => fateOf(walk, row, 'd').points)).toEqual([300, 380]);
  });
});
