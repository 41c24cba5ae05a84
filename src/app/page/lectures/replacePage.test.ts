import { expect, it, vi } from 'vitest';
import { handIn } from '../../base/session/handedIn.ts';
import { replacePage } from './replacePage.ts';

it('the old page stays on screen if a second press interrupts the first', async () => {
  handIn({ isBlock: false } as Parameters<typeof handIn>[0]);
  const skipTransition = vi.fn();
  const done = Promise.resolve();
  vi.stubGlobal('requestAnimationFrame', setImmediate);
  vi.stubGlobal('document', {
    querySelector: () => null,
    startViewTransition: () => ({ ready: done, updateCallbackDone: done, skipTransition }),
  });
  let end: () => void;
  const ended = new Promise<void>((resolve) => (end = resolve));

  const interrupted = replacePage('playground', () => undefined);
  const second = replacePage('playground', () => ended);
  await interrupted;
  expect(skipTransition).not.toHaveBeenCalled();
  end!();
  await second;
  expect(skipTransition).toHaveBeenCalledOnce();
});
