import { expect, it, vi } from 'vitest';
import type { Source } from '../../read/Internals.ts';
import { Sources } from './Sources.ts';

it('stops reading a value that no result uses', () => {
  const sources = new Sources({ follow: () => () => undefined } as unknown as Source);
  let version = 0;
  const unused = vi.fn<() => number>(() => version);
  sources.watch('used', () => version);
  sources.watch('unused', unused);
  version++;
  expect([...sources.update(new Set(['used']))]).toEqual(['used']);
  expect([...sources.update(new Set(['used', 'unused']))]).toEqual([]);
  expect(unused).toHaveBeenCalledOnce();
});
