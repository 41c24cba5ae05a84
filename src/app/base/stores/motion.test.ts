import { describe, expect, it } from 'vitest';
import { isPlain, recordRender } from './motion.ts';
import { showPace } from './viewStore.ts';

function renders(count: number, ms: number): boolean {
  for (let i = 0; i < count; i++) recordRender(ms);
  return isPlain();
}

describe('decorative animations', () => {
  it('are omitted from pace x10 on', () => {
    const plain = ([1, 10, 'max', 'story'] as const).map((pace) => {
      showPace(pace);
      return isPlain();
    });
    expect(plain).toEqual([false, true, true, false]);
  });

  it('are omitted on a slow page until it is clearly fast again', () => {
    expect(renders(1, 5000)).toBe(false);
    expect(renders(5, 200)).toBe(true);
    expect(renders(50, 70)).toBe(true);
    expect(renders(10, 16)).toBe(false);
  });
});
