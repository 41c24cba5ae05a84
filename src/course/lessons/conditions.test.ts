import { describe, expect, it } from 'vitest';
import { listedConditions } from './conditions.ts';
import type { Check } from './Lesson.ts';

const CHECKS: readonly Check[] = [
  { request: 'http://web' },
  { get: 'service/web', jsonpath: '{.spec.selector.app}', equals: 'web' },
  { get: 'configmap/a', label: 'A', spoiler: true },
];

function listed(passed: readonly boolean[], hidesCauses: boolean): readonly string[] {
  const results = passed.map((p) => ({ passed: p }));
  return listedConditions(CHECKS, results, hidesCauses).map((c) =>
    c.isMasked ? 'masked' : 'shown',
  );
}

describe('the listed conditions', () => {
  it('have their texts while causes are shown', () => {
    expect(listed([false, false, false], false)).toEqual(['shown', 'shown']);
  });

  it('name no cause while causes are hidden', () => {
    expect(listed([], true)).toEqual(['shown', 'masked']);
    expect(listed([true, false, true], true)).toEqual(['shown', 'masked']);
  });

  it('include a spoiler once it is the only reason for a refusal', () => {
    expect(listed([true, true, false], true)).toEqual(['shown', 'masked', 'shown']);
  });
});
