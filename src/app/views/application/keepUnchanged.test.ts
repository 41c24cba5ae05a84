import { expect, it } from 'vitest';
import { keepUnchanged } from './keepUnchanged.ts';

const pod = (key: string, ready = true) => ({ key, ready, ports: [80] });

it('keeps the parts that did not change, also when their neighbours come and go', () => {
  const old = { pods: [pod('a'), pod('b'), pod('c')], calls: [{ from: 'a', service: 's' }] };
  expect(keepUnchanged(old, structuredClone(old))).toBe(old);
  const fresh = { ...structuredClone(old), pods: [pod('b'), pod('c', false), pod('d')] };
  const kept = keepUnchanged(old, fresh);
  expect(kept).toEqual(fresh);
  expect(kept.calls).toBe(old.calls);
  expect(kept.pods[0]).toBe(old.pods[1]);
  expect(kept.pods[1]!.ports).toBe(old.pods[2]!.ports);
});

it('drops a field that is gone', () => {
  expect(keepUnchanged({ key: 'a', gauge: { min: 1 } }, { key: 'a' })).toEqual({ key: 'a' });
});
