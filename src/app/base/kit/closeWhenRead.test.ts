import { expect, it, vi } from 'vitest';
import { HandClock } from '../../../tooling/testing/HandClock.ts';
import { closeWhenRead } from './closeWhenRead.ts';

function show() {
  const state = { isUsed: false, hidden: false };
  const notice = { ownerDocument: state, matches: () => state.isUsed };
  const [clock, close] = [new HandClock(), vi.fn<() => void>()];
  const stop = closeWhenRead(notice as unknown as Element, close, 3000, clock);
  return { state, clock, close, stop };
}

it.each(['isUsed', 'hidden'] as const)('stays while %s, and then for its whole time', (reason) => {
  const { state, clock, close } = show();
  clock.pass(2500);
  state[reason] = true;
  clock.pass(60_000);
  state[reason] = false;
  clock.pass(2999);
  expect(close).not.toHaveBeenCalled();
  clock.pass(60_000);
  expect(close).toHaveBeenCalledOnce();
});

it('does not close the notice that has replaced it', () => {
  const { clock, close, stop } = show();
  clock.pass(1000);
  stop();
  clock.pass(60_000);
  expect(close).not.toHaveBeenCalled();
});
