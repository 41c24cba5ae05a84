// Response times of a slow page: `npm run bench -- answers large-page`. Each figure is one line of
// JSON in $KUBARIUM_FIGURES.
import type { CDPSession, Page } from '@playwright/test';
import { test } from '@playwright/test';
import { figure, median } from '../../../src/tooling/bench/Figure.ts';
import '../../tests/fixtures/kubarium.ts';
import { heaps } from './heaps.ts';
import { BUILDS } from './page.config.ts';
import { fourDeployments, report, wait } from './shared.ts';
import { paceLabel } from './paceLabel.ts';

/** How much slower the page's main thread runs. */
const THROTTLING = 6;
const PACES = [10, 1000, 'max'] as const;
const CLICKS = 12;
const KEYS = 12;
const PAUSES = 4;
/** From one press to the next, ms. */
const APART_MS = 700;
/** Timeout for an unresponsive page, ms. */
const PATIENCE_MS = 60_000;

const FIELD = '[data-id="field/nodes"]';

interface Case {
  readonly id: string;
  readonly scenario: string;
  readonly replicas: number;
}

const CASES: readonly Case[] = [
  { id: '12 Pods on 3 workers', scenario: 'default', replicas: 3 },
  { id: '500 Pods on 24 workers', scenario: 'rack', replicas: 125 },
];

/** The response times that the page recorded. */
interface Noted {
  /** From a press to the next picture, ms, by interaction. */
  readonly answers: Record<number, number>;
  /** When Pause was pressed, and when the worker took it, ms since the Unix epoch. */
  readonly pressed: number[];
  readonly stood: number[];
}

declare global {
  interface Window {
    noted: Noted;
  }
}

/** Runs in the page before its scripts. */
function note(): void {
  const noted: Noted = { answers: {}, pressed: [], stood: [] };
  window.noted = noted;
  new PerformanceObserver((list) => {
    for (const e of list.getEntries() as (PerformanceEntry & { interactionId: number })[]) {
      if (!e.interactionId) continue;
      noted.answers[e.interactionId] = Math.max(noted.answers[e.interactionId] ?? 0, e.duration);
    }
  }).observe({ type: 'event', durationThreshold: 16 } as PerformanceObserverInit);
  const press = (e: Event): void => {
    const button = (e.target as Element).closest?.('[data-id="button/play"]');
    if (button) noted.pressed.push(performance.timeOrigin + e.timeStamp);
  };
  window.addEventListener('pointerdown', press, true);
  const Real = window.Worker;
  window.Worker = class extends Real {
    constructor(...args: ConstructorParameters<typeof Worker>) {
      super(...args);
      this.addEventListener('message', ({ data }) => {
        if (data.type === 'bench-pause') noted.stood.push(data.at);
      });
    }
  };
}

/** Runs in the worker: records when it receives a pause. */
const WORKER_NOTE = `self.addEventListener('message', ({ data }) => {
  if (data.type === 'pause')
    self.postMessage({ type: 'bench-pause', at: performance.timeOrigin + performance.now() });
});
`;

async function press(cdp: CDPSession, x: number, y: number): Promise<void> {
  const at = { x, y, button: 'left', clickCount: 1 } as const;
  const down = cdp.send('Input.dispatchMouseEvent', { type: 'mousePressed', ...at });
  const up = cdp.send('Input.dispatchMouseEvent', { type: 'mouseReleased', ...at });
  await Promise.race([Promise.all([down, up]), wait(PATIENCE_MS)]);
}

async function type(cdp: CDPSession, text: string): Promise<void> {
  const key = { key: text, text, code: `Key${text.toUpperCase()}` };
  const down = cdp.send('Input.dispatchKeyEvent', { type: 'keyDown', ...key });
  const up = cdp.send('Input.dispatchKeyEvent', { type: 'keyUp', ...key });
  await Promise.race([Promise.all([down, up]), wait(PATIENCE_MS)]);
}

async function centre(page: Page, selector: string): Promise<readonly [number, number]> {
  const box = (await page.locator(selector).first().boundingBox())!;
  return [box.x + box.width / 2, box.y + box.height / 2];
}

async function open(page: Page, scenario: string, url: string): Promise<void> {
  await page.addInitScript(note);
  await page.goto(`${url}?lang=en&seed=1&scenario=${scenario}&paused=1&pace=1`);
  await page.evaluate(() => window.kubarium.ready);
  await page
    .workers()
    .find((w) => w.url().includes('/worker-'))!
    .evaluate(WORKER_NOTE);
}

/** Returns the places of two nodes on the map. */
async function twoNodes(page: Page): Promise<readonly (readonly [number, number])[]> {
  if ((await page.locator(FIELD).count()) === 0) {
    return Promise.all([1, 2].map((n) => centre(page, `[data-id="Node/worker-${n}"] button`)));
  }
  const [x, y] = await centre(page, FIELD);
  return [
    [x, y],
    [x, y - 50],
  ];
}

/** Selects nodes, types into the editor, and presses Pause and Play. */
async function measure(page: Page, cdp: CDPSession, id: string): Promise<void> {
  const nodes = await twoNodes(page);
  const play = await centre(page, '[data-id="button/play"]');
  await page.evaluate(() => window.noted.pressed.splice(0));
  const editor = await centre(page, '.view-lines');
  await cdp.send('Emulation.setCPUThrottlingRate', { rate: THROTTLING });
  for (let i = 0; i < CLICKS; i++) {
    await press(cdp, ...nodes[i % 2]!);
    await wait(APART_MS);
  }
  await press(cdp, ...editor);
  for (let i = 0; i < KEYS; i++) {
    await type(cdp, 'a');
    await wait(APART_MS);
  }
  for (let i = 0; i < 2 * PAUSES; i++) {
    await press(cdp, ...play);
    await wait(APART_MS);
  }
  const read = page.evaluate(() => window.noted);
  const noted = await Promise.race([read, wait(PATIENCE_MS)]);
  const many = CLICKS + KEYS + 2 * PAUSES + 1;
  if (!noted) {
    report(figure('answers', `${id}: the page answers at all`, 0, { unit: '', target: '>= 1' }));
    return;
  }
  const times = Object.values(noted.answers);
  report(
    figure('answers', `${id}: from a press to its picture, median of ${many}`, median(times), {
      unit: 'ms',
      target: '<= 200',
    }),
  );
  report(
    figure('answers-worst', `${id}: the slowest`, Math.max(...times), {
      unit: 'ms',
      target: '<= 1000',
    }),
  );
  const pauses = noted.stood.map((at, i) => at - noted.pressed[2 * i]!);
  report(
    figure(
      'answers-pause',
      `${id}: from Pause to a stopped clock, worst of ${pauses.length}`,
      Math.max(...pauses),
      { unit: 'ms', target: '<= 100' },
    ),
  );
}

for (const c of CASES) {
  for (const pace of PACES) {
    for (const { name, url } of BUILDS) {
      test(`answers ${c.id} ${paceLabel(pace)} ${name}`, async ({ page }) => {
        await open(page, c.scenario, url);
        await page.evaluate((yaml) => window.kubarium.apply(yaml), fourDeployments(c.replicas));
        const cdp = await page.context().newCDPSession(page);
        await page.evaluate((to) => window.kubarium.play(to), pace);
        await measure(page, cdp, `${name}, ${c.id}, ${paceLabel(pace)}`);
      });
    }
  }
}

/** Returns the times from an action to its result, which needs an answer of the worker, ms. */
async function timesOf(
  act: (i: number) => Promise<unknown>,
  page: Page,
  result: string,
): Promise<number[]> {
  const times: number[] = [];
  for (let i = 0; i < 7; i++) {
    const before = await page.evaluate((s) => document.querySelector(s)?.textContent, result);
    const from = performance.now();
    await act(i);
    await page.waitForFunction(([s, old]) => document.querySelector(s)?.textContent !== old, [
      result,
      before,
    ] as const);
    times.push(performance.now() - from);
  }
  return times;
}

test('large-page', async ({ page }) => {
  const print = (what: string, value: number, unit: string, target: string): void =>
    report(figure('large-page', `5,000 nodes: ${what}`, value, { unit, target }));
  await open(page, 'large', BUILDS[0]!.url);
  await page.waitForFunction((s) => document.querySelector(s), FIELD);
  print(
    'from navigation to the map',
    (await page.evaluate(() => performance.now())) / 1000,
    's',
    '<= 20',
  );
  const cdp = await page.context().newCDPSession(page);
  const bytes = Object.values(await heaps(cdp)).reduce((a, b) => a + b);
  print('heaps of page and worker', bytes / 1e6, 'MB', '<= 1500');
  await page.evaluate(() => window.kubarium.play('max'));
  const [x, y] = await centre(page, FIELD);
  // Each click is on another node, whose rows the page does not have yet.
  const selections = await timesOf((i) => press(cdp, x, y - 20 * i), page, '.inspector h2');
  print('from a click on a node to its inspector, median', median(selections), 'ms', '<= 200');
  const search = page.getByRole('searchbox', { name: 'Search objects' });
  const searches = await timesOf((i) => search.fill(`team-${i}/`), page, '.object-table td');
  print('from a search of all objects to its rows, median', median(searches), 'ms', '<= 200');
  await search.clear();
  await page.locator(FIELD).waitFor();
  await measure(page, cdp, '5,000 nodes, max');
});
