import { existsSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { PRESET_HASH, presetHashInNode } from '../fixtures/presetHash.ts';
import { startFirefox } from './firefox.ts';
import type { Tab } from './Tab.ts';
import { click, ENTER, type } from './Tab.ts';
import { hasScreen, startWebKit } from './webkit.ts';

interface Engine {
  readonly name: string;
  /** Where its program may be. */
  readonly programs: readonly string[];
  /** What it needs beside that. */
  readonly needs: () => boolean;
  readonly start: (program: string) => Promise<Tab>;
}

const ENGINES: readonly Engine[] = [
  {
    name: 'Firefox',
    programs: [
      '/usr/bin/firefox-esr',
      '/usr/bin/firefox',
      '/Applications/Firefox.app/Contents/MacOS/firefox',
    ],
    needs: () => true,
    start: startFirefox,
  },
  {
    name: 'WebKit',
    programs: ['/usr/bin/WebKitWebDriver'],
    needs: hasScreen,
    start: startWebKit,
  },
];

const TABS = ['terminal', 'controlplane', 'traffic', 'rules', 'sequence', 'lessons', 'timeline'];

/** Collects what scripts throw; faults that a panel shows are found by their markup. */
const LISTEN = `(() => {
  window.wrong = [];
  // The browser also reports here that it delivers a resize with the next frame; nothing was thrown.
  const deferred = (e) => !e.error && e.message.startsWith('ResizeObserver loop');
  addEventListener('error', (e) => deferred(e) || window.wrong.push(String(e.message)));
  addEventListener('unhandledrejection', (e) => window.wrong.push(String(e.reason)));
})()`;

/** A long timeout for engines that run in software on a busy machine. */
const PATIENT = { timeout: 60_000 };

const there = (selector: string): string => `!!document.querySelector(${JSON.stringify(selector)})`;

/** Ends the test as skipped. Playwright's list does not show the reason, so it is printed. */
function skip(reason: string): void {
  process.stdout.write(`Some tests are skipped: ${reason}\n`);
  test.skip(true, reason);
}

/** Waits until the view has its size. Skips the test when it stays 1 px high, where the driver hangs. */
async function requireWindow(tab: Tab): Promise<void> {
  const sized = `new Promise((done) => {
    const check = () => innerHeight > 1 && done(true);
    addEventListener('resize', check);
    setTimeout(() => done(innerHeight > 1), 10_000);
    check();
  })`;
  if (await tab.evaluate(sized)) return;
  skip('the browser opened no usable window');
}

async function firstMinute(tab: Tab, address: string): Promise<void> {
  const shows = (selector: string): Promise<void> =>
    expect.poll(() => tab.evaluate(there(selector)), { message: selector, ...PATIENT }).toBe(true);
  await requireWindow(tab);
  await tab.open(`${address}?lang=en&seed=1`);
  await tab.evaluate(LISTEN);
  await shows('[data-id="Node/worker-3"]');
  await requireWindow(tab);
  await click(tab, '[data-id="button/apply"]');
  await shows('[data-id="Pod/default/ubuntu"]');
  for (const name of TABS) {
    await click(tab, `[data-id="tab/${name}"]`);
    await shows(`[data-id="region/${name}"] > :not(.skeleton)`);
  }
  await click(tab, '[data-id="tab/cluster"]');
  await click(tab, '[data-id="tab/terminal"]');
  await shows('.terminal input[type=checkbox]');
  await click(tab, '.terminal input[type=checkbox]');
  await shows('.terminal textarea');
  await click(tab, '.terminal textarea');
  await type(tab, `kubectl get pods${ENTER}`);
  await expect
    .poll(() => tab.evaluate(`document.querySelector('.terminal').textContent`), PATIENT)
    .toMatch(/ubuntu\s+0\/1|ubuntu\s+1\/1/);
  expect(await tab.evaluate('window.wrong')).toEqual([]);
  expect(await tab.evaluate(there('.fault, .crash'))).toBe(false);
}

for (const { name, programs, needs, start } of ENGINES) {
  test(`the first minute and a preset's hash in ${name}`, async ({ baseURL }, info) => {
    const program = programs.find((p) => existsSync(p));
    if (program === undefined) skip(`${name} is not installed`);
    if (!needs()) skip(`${name} needs a display, or Xvfb and a window manager`);
    const tab = await start(program!);
    try {
      await firstMinute(tab, baseURL!);
      expect(await tab.evaluate(PRESET_HASH)).toBe(presetHashInNode());
    } catch (error) {
      if (info.expectedStatus === 'skipped') throw error;
      // A crashed browser returns no screenshot; the test's error reports the crash.
      const body = await tab.picture().catch(() => undefined);
      if (body) await info.attach('picture', { body, contentType: 'image/png' });
      throw error;
    } finally {
      await tab.close();
    }
  });
}
