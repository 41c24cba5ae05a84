import { afterEach, expect, it, vi } from 'vitest';
import { rememberedSizes } from './rememberedSizes.ts';

afterEach(() => void vi.useRealTimers());

it('writes once after dragging, keeps other sizes and drops values that are no numbers', () => {
  vi.useFakeTimers();
  const setItem = vi.fn<(key: string, text: string) => void>();
  const localStorage = { getItem: () => '{"dock":200,"other":"wide"}', setItem };
  vi.stubGlobal('window', { localStorage });
  expect(rememberedSizes.read()).toEqual({ dock: 200 });
  rememberedSizes.write({ editor: 300, inspector: 250 });
  vi.advanceTimersByTime(200);
  rememberedSizes.write({ editor: 310 });
  vi.runAllTimers();
  expect(setItem.mock.calls).toEqual([
    ['kubarium.panels', '{"dock":200,"editor":310,"inspector":250}'],
  ]);
});
