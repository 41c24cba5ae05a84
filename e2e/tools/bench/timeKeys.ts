import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { wait } from './shared.ts';

/** From one key to the next, ms: 80 words a minute. */
export const APART_MS = 150;

/** Runs in the page: measures from each key to the end of the first frame that matches all selectors. */
function measureKeys(selectors: readonly string[]): void {
  performance.clearMeasures('key');
  const measure = async ({ timeStamp: start }: Event): Promise<void> => {
    do await new Promise(requestAnimationFrame);
    while (!selectors.every((selector) => document.querySelector(selector)));
    // This task runs after the frame's paint, and before the timers that the key has set.
    await scheduler.postTask(() => performance.measure('key', { start }), {
      priority: 'user-blocking',
    });
  };
  const options = { capture: true, once: selectors.length > 0 };
  window.addEventListener('keydown', (event) => void measure(event), options);
}

/** Types at a steady pace. Several pages take each key by turns. `\b` is Backspace. */
export async function typeKeys(pages: readonly Page[], keys: string): Promise<void> {
  // Each key waits for the one before it, or a slow machine would measure its growing queue.
  for (const key of keys)
    for (const { keyboard } of pages)
      await Promise.all([
        keyboard.press(key === '\b' ? 'Backspace' : key),
        wait(APART_MS / pages.length),
      ]);
}

/** Types, and returns the time from each key to its paint, ms. */
export async function timeKeys(
  page: Page,
  keys: string,
  ...selectors: string[]
): Promise<number[]> {
  await page.evaluate(measureKeys, selectors);
  await typeKeys([page], keys);
  const times = () =>
    page.evaluate(() => performance.getEntriesByName('key').map(({ duration }) => duration));
  await expect.poll(times, { intervals: [500] }).toHaveLength(keys.length);
  return times();
}
