import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { sweep } from '../../../src/tooling/testing/sweep.ts';
import { test } from '../fixtures/test.ts';
import { parseSeeds } from './parseSeeds.ts';
import { Walk } from './Walk.ts';

const STEPS = 10;

/** `KUBARIUM_WALKS=1-30,77` chooses other seeds. */
const SEEDS = parseSeeds(process.env['KUBARIUM_WALKS'] ?? sweep('1-5', '1'));

/** Runs in the page, before its scripts: each walk is a first visit, and stays in its window. */
function forgetVisit(): void {
  if (location.protocol === 'about:') return;
  sessionStorage.clear();
  for (const key of Object.keys(localStorage))
    if (key !== 'kubarium.reading') localStorage.removeItem(key);
  Element.prototype.requestFullscreen = () => Promise.resolve();
}

/** Returns the faults that are new in this walk and last: some parts follow a change by a timer. */
async function lastingFaults(walk: Walk, known: ReadonlySet<string>): Promise<readonly string[]> {
  let found: readonly string[] = [];
  const look = async () => (found = (await walk.check()).filter((fault) => !known.has(fault)));
  if ((await look()).length > 0)
    await expect
      .poll(look, { timeout: 700, intervals: [250] })
      .toEqual([])
      .catch(() => undefined);
  return found;
}

/** Returns the lasting faults, and takes the errors that were thrown since the last call. */
async function faultsOf(walk: Walk, known: ReadonlySet<string>, thrown: string[]) {
  return [...(await lastingFaults(walk, known)), ...thrown.splice(0)];
}

/** Takes a walk, and returns each fault with the steps that led to it. */
async function wander(page: Page, seed: number, thrown: string[]): Promise<readonly string[]> {
  const walk = new Walk(page, seed);
  const known = new Set<string>();
  const report: string[] = [];
  await walk.begin();
  for (let step = 0; step <= STEPS; step++) {
    if (step > 0) await walk.step();
    const faults = await faultsOf(walk, known, thrown);
    if (faults.length === 0) continue;
    for (const fault of faults) known.add(fault);
    const path = test.info().outputPath(`${seed}-${step}.png`);
    await page.screenshot({ path });
    report.push(`seed ${seed}, step ${step}: ${walk.steps.join(' → ')}`, ...faults);
  }
  return report;
}

test.use({ contextOptions: { reducedMotion: 'reduce' } });

test('random walks find no covered control, cut text, stray scene or caption, and no error', async ({
  page,
  guard,
  baseURL,
}) => {
  test.setTimeout(60_000 * SEEDS.length);
  await page.addInitScript(forgetVisit);
  const browser = await page.context().newCDPSession(page);
  // One page takes all walks, so that its code is compiled once.
  for (const seed of SEEDS) {
    const report = await test.step(`seed ${seed}`, () => wander(page, seed, guard));
    expect.soft(report.length, report.join('\n')).toBe(0);
    await page.goto('about:blank');
    await browser.send('Storage.clearDataForOrigin', {
      origin: baseURL!,
      storageTypes: 'indexeddb',
    });
  }
});

test('each check finds a planted fault', async ({ page, guard }) => {
  const byId = (id: string) => page.locator(`[data-id="${id}"]`);
  const walk = new Walk(page, 0);
  const known = new Set<string>();
  const expectFaults = async (...expected: readonly RegExp[]): Promise<void> => {
    const faults = await faultsOf(walk, known, guard);
    for (const fault of faults) known.add(fault);
    expect(faults).toEqual(expected.map((pattern) => expect.stringMatching(pattern)));
  };
  await page.goto('/?lang=en&details=0&paused=1&scenario=small');
  await expect(byId('Node/worker-1')).toBeVisible();
  await expectFaults();

  await page.evaluate(() => {
    const find = (id: string) => document.querySelector<HTMLElement>(`[data-id="${id}"]`)!;
    for (const className of ['sched', 'scene-cover']) {
      const scene = Object.assign(document.createElement('div'), { className });
      document.body.appendChild(scene).style.pointerEvents = 'none';
    }
    find('button/theme').style.translate = '42px';
    find('button/theme').style.position = 'relative';
    Object.assign(find('button/lessons-page').style, { width: '48px', overflow: 'hidden' });
    find('caption').dataset['owner'] = 'path';
    queueMicrotask(() => {
      throw new Error('planted');
    });
  });
  await expectFaults(
    /^covered: button\/help by /,
    /^cut: button\/lessons-page /,
    /^scenes: /,
    /^caption: path has no picture/,
    /^planted/,
  );
  await page.locator('.scene-cover').evaluate((scene) => scene.remove());
  await byId('caption').evaluate((caption) => delete caption.dataset['owner']);
  await byId('tab/application').click();
  await expect(page.locator('.application')).toBeVisible();
  await expectFaults(/^scene: .* in application/);
});
