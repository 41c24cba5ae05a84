import { setImmediate } from 'node:timers/promises';
import { expect, it, vi } from 'vitest';
import { HandClock } from '../../../tooling/testing/HandClock.ts';
import { stubBrowserStorage } from '../../../tooling/testing/stubBrowserStorage.ts';

async function openPage() {
  stubBrowserStorage();
  vi.stubGlobal('document', Object.assign(new EventTarget(), { hidden: false }));
  vi.resetModules();
  return import('./unsaved.ts');
}

const setHidden = (hidden: boolean) =>
  Object.assign(document, { hidden }).dispatchEvent(new Event('visibilitychange'));

it.each([
  ['hidden', () => setHidden(true)],
  ['left', () => window.dispatchEvent(new Event('pagehide'))],
])('saves without beforeunload when the page is %s', async (_, leave) => {
  const page = await openPage();
  const saved: string[] = [];
  page.saveBeforeLeaving(() => saved.push('visit'));
  page.markUnsaved('notes', () => saved.push('notes') > 0);
  setHidden(false);
  leave();
  expect(saved).toEqual(['notes', 'visit']);
});

it('holds a change back only while the page is being unloaded', async () => {
  const page = await openPage();
  const clock = new HandClock();
  (await import('./pageClock.ts')).pageClock.inject(clock);
  page.saveBeforeLeaving(() => undefined);
  await page.waitIfUnloading();
  window.dispatchEvent(new Event('beforeunload'));
  const changed = page.waitIfUnloading().then(() => clock.now());
  clock.pass(2999);
  await setImmediate();
  clock.pass(1);
  expect(await changed).toBe(3000);
  await page.waitIfUnloading();
});

it('flags work from a refused write until it is stored', async () => {
  const page = await openPage();
  const flags = [page.markSaving, page.markUnsaved, page.markSaving, page.markSaved].map((mark) => {
    mark(
      'notes',
      () => false,
      () => true,
    );
    return page.useUnsavedWork.getState();
  });
  expect(flags).toEqual([false, true, true, false]);
});
