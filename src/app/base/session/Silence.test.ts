import { afterEach, expect, it, vi } from 'vitest';
import { Silence } from './Silence.ts';

afterEach(() => void vi.useRealTimers());

it('reports five seconds without a message, from the first message on, and their end', () => {
  vi.useFakeTimers();
  const changes: boolean[] = [];
  const silence = new Silence((silent) => changes.push(silent));
  vi.advanceTimersByTime(60_000);
  for (let i = 0; i < 3; i++) {
    silence.heard();
    vi.advanceTimersByTime(4000);
  }
  expect(changes).toEqual([]);
  vi.advanceTimersByTime(1000);
  expect(changes).toEqual([true]);
  vi.advanceTimersByTime(60_000);
  silence.heard();
  vi.advanceTimersByTime(5000);
  silence.stop();
  vi.advanceTimersByTime(60_000);
  expect(changes).toEqual([true, false, true, false]);
});
