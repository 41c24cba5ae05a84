import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { rowListeners } from './rowListeners.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it('notifies of few changes at once and of many in portions, each once, and reports the end', () => {
  const heard: string[] = [];
  const keys = Array.from({ length: 50 }, (_, i) => `pod-${i}`);
  const stops = keys.map((k) => rowListeners.listen(k, () => heard.push(k)));
  let settled = 0;
  rowListeners.notify(['pod-1', 'nobody']);
  rowListeners.settle(() => settled++);
  expect(heard).toEqual(['pod-1']);
  expect(settled).toBe(1);
  rowListeners.notify(keys);
  rowListeners.settle(() => settled++);
  const first = heard.length;
  expect(first).toBeLessThan(keys.length);
  expect(settled).toBe(1);
  rowListeners.notify(keys.slice(40));
  expect(heard).toHaveLength(first);
  vi.runAllTimers();
  expect(heard).toEqual(['pod-1', ...keys]);
  expect(settled).toBe(2);
  for (const stop of stops) stop();
});

it('notifies more listeners at once when they render nothing', () => {
  const listener = vi.fn((): false => false);
  const keys = Array.from({ length: 50 }, (_, i) => `on/worker-${i}`);
  const stops = keys.map((k) => rowListeners.listen(k, listener));
  rowListeners.notify(keys);
  expect(listener).toHaveBeenCalledTimes(keys.length);
  for (const stop of stops) stop();
});
