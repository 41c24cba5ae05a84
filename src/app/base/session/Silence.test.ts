import { expect, it } from 'vitest';
import { HandClock } from '../../../tooling/testing/HandClock.ts';
import { pageClock } from '../kit/pageClock.ts';
import { Silence } from './Silence.ts';

it('reports five seconds without a message, from the first message on, and their end', () => {
  const clock = new HandClock();
  pageClock.inject(clock);
  const changes: boolean[] = [];
  const silence = new Silence((silent) => changes.push(silent));
  clock.pass(60_000);
  for (let i = 0; i < 3; i++) {
    silence.heard();
    clock.pass(4000);
  }
  expect(changes).toEqual([]);
  clock.pass(1000);
  expect(changes).toEqual([true]);
  clock.pass(60_000);
  silence.heard();
  clock.pass(5000);
  silence.stop();
  clock.pass(60_000);
  expect(changes).toEqual([true, false, true, false]);
});
