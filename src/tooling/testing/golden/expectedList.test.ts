import { expect, it } from 'vitest';
import { violations } from './expectedList.ts';
import type { Comparison } from './GoldenKind.ts';

const EQUAL: Comparison = { equal: true };
const DIFFERS: Comparison = { equal: false, path: 'exit code', expected: 1, got: 0 };

function check(commands: readonly Comparison[], ...listed: string[]): readonly string[] {
  const outcome = { name: 'label', area: 'label', result: { ...DIFFERS, commands } };
  return violations('kubectl', [outcome], new Set([...listed, 'api/other']));
}

it('guards each command of a topic that has a known difference', () => {
  expect(check([DIFFERS, EQUAL], 'kubectl/label#1')).toEqual([]);
  expect(check([DIFFERS, DIFFERS], 'kubectl/label#1')).toEqual([
    'kubectl/label#1 differs at exit code',
  ]);
});

it('reports an equal command that is not listed, and a listed one that did not run', () => {
  expect(check([EQUAL], 'kubectl/label#1')).toEqual([
    'kubectl/label#0 agrees but is not listed',
    'kubectl/label#1 is listed but was not replayed',
  ]);
});
