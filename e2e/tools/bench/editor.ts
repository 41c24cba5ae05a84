// What a key costs in the editor, and how fast mistakes are marked: `npm run bench -- editor`.
import type { Browser, Page } from '@playwright/test';
import { expect, test } from '@playwright/test';
import { figure, median } from '../../../src/tooling/bench/Figure.ts';
import { EditorPanel } from '../../tests/fixtures/EditorPanel.ts';
import { reportBesideOther, ROUNDS } from './besideOther.ts';
import { untilIdle } from './busy.ts';
import { lookOf, NO_SUGGESTIONS, openMonacoAlone, WORD_SUGGESTIONS } from './monacoAlone.ts';
import { BUILDS } from './page.config.ts';
import { report, wait } from './shared.ts';
import { APART_MS, timeKeys, typeKeys } from './timeKeys.ts';

const MARK = '.editor .problem-line';
const ROW = '[data-id="editor/diagnostics"] li';

/** A second container. `\b` is Backspace. */
const CONTAINER = `
\b- name: cache
image: redis:7
ports:
- containerPort: 6379
\b\benv:
- name: MODE
value: "fast"
\b\breadinessProbe:
tcpSocket:
port: 6379
\b\bresources:
requests:
cpu: 100m
memory: 64Mi`;

/** These lines need no indentation keys and end without a suggestion, so older releases get the same text. */
const FLAT_LINES = '\nworkingDir: /srv/\nargs: [serve]\n';

/** Mistakes in spelling, punctuation, indentation, and a value. */
const WRONG_LINES = ['comand: [sh]', 'tty:true', '            tty: true', 'tty true', 'tty: ture'];

/** Returns 20 lines that end inside a container. */
const deployment = (index: number): string => `---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web-${index}
spec:
  replicas: 2
  selector:
    matchLabels:
      app: web-${index}
  template:
    metadata:
      labels:
        app: web-${index}
    spec:
      containers:
        - name: web
          ports:
            - containerPort: 80
          image: nginx:1.27`;

const deployments = (count: number): string =>
  Array.from({ length: count }, (_, index) => deployment(index)).join('\n');

const USUAL_FILE = deployments(300 / 20);
const LARGE_FILE = deployments(Math.ceil(200_000 / deployment(100).length));

/** Opens a text in a new browser profile, with the caret at its end. */
async function open(browser: Browser, url: string, text: string, query = '') {
  const page = await browser.newPage({ viewport: { width: 1366, height: 641 } });
  await page.goto(`${url}?lang=en&seed=1${query}`);
  await page.evaluate(() => window.kubarium.ready);
  const editor = new EditorPanel(page);
  await editor.paste(text);
  // The code that checks a manifest is loaded after the first edit.
  await wait(3000);
  return { page, editor };
}

/** Returns a function that tells how much CPU time the page's main thread has used since now, ms. */
async function countCpu(page: Page): Promise<() => Promise<number>> {
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  const used = async (): Promise<number> => {
    const { metrics } = await session.send('Performance.getMetrics');
    return 1000 * metrics.find(({ name }) => name === 'ThreadTime')!.value;
  };
  const before = await used();
  return async () => (await used()) - before;
}

/**
 * Types the container, and returns each page's CPU time for a key, ms. Other work on the machine
 * changes even CPU time, so pages that are compared must be typed in together.
 */
async function cpuOfKey(...pages: Page[]): Promise<number[]> {
  const counts = await Promise.all(pages.map(countCpu));
  await typeKeys(pages, CONTAINER);
  return Promise.all(counts.map(async (used) => (await used()) / CONTAINER.length));
}

/** The CPU time for a key in the editor, and in Monaco alone without and with suggestions, ms. */
type Round = Record<'own' | 'alone' | 'suggesting', number>;

test('editor keys', async ({ browser }) => {
  test.setTimeout(ROUNDS * BUILDS.length * 600_000);
  const rounds = BUILDS.map((): Round[] => []);
  for (let round = 0; round < ROUNDS; round++)
    for (const [build, { url }] of BUILDS.entries()) {
      const { page, editor } = await open(browser, url, USUAL_FILE);
      await untilIdle(page);
      const look = await lookOf(page);
      const plain = await openMonacoAlone(browser, url, USUAL_FILE, look, NO_SUGGESTIONS);
      const words = await openMonacoAlone(browser, url, USUAL_FILE, look, WORD_SUGGESTIONS);
      const [own, alone, suggesting] = await cpuOfKey(page, plain, words);
      rounds[build]!.push({ own: own!, alone: alone!, suggesting: suggesting! });
      await expect(editor.text).toHaveValue(/\n {14}memory: 64Mi$/);
      await expect(page.locator('.suggest-widget')).toBeAttached();
      for (const each of [plain, words])
        await expect(each.getByRole('textbox')).toHaveValue(/ memory: 64Mi$/);
      await expect(words.locator('.suggest-widget')).toBeAttached();
      for (const each of [page, plain, words]) await each.close();
    }
  const what = `main thread's CPU time for a key in 300 lines, ${CONTAINER.length} keys, median of ${ROUNDS}`;
  const reportMedian = (
    id: string,
    where: string,
    read: (round: Round) => number,
    options: { unit: string; target?: string },
  ): void => {
    const [value = 0, other] = rounds.map((all) => Number(median(all.map(read)).toFixed(2)));
    report({ ...figure(id, `${what}: ${where}`, value, options), ...(other && { other }) });
  };
  reportMedian('editor-key-cpu', 'in the editor', ({ own }) => own, { unit: 'ms' });
  reportMedian('editor-key-alone', 'in Monaco alone', ({ alone }) => alone, { unit: 'ms' });
  reportMedian('editor-key', 'their ratio', ({ own, alone }) => own / alone, {
    unit: '',
    target: '<= 1.5',
  });
  reportMedian(
    'editor-key-suggesting',
    'the ratio to Monaco alone with its own suggestions',
    ({ own, suggesting }) => own / suggesting,
    { unit: '' },
  );
});

test('editor keys beside the diagram', async ({ browser }) => {
  test.slow();
  const what = "main thread's CPU time for a key beside the diagram of five objects";
  await reportBesideOther({ id: 'editor-key-draft', what, target: '' }, async (url) => {
    const { page } = await open(browser, url, deployments(5), '&view=application');
    await untilIdle(page);
    const [time] = await cpuOfKey(page);
    await page.close();
    return time!;
  });
});

test('editor marks', async ({ browser, baseURL }) => {
  const { page, editor } = await open(browser, baseURL!, USUAL_FILE);
  await untilIdle(page);
  const times: number[] = [];
  for (const line of WRONG_LINES) {
    await page.keyboard.type(`\n${line}`, { delay: APART_MS });
    await expect(page.locator(`${MARK}, ${ROW}`)).toHaveCount(0);
    times.push(...(await timeKeys(page, '\n', MARK, ROW)));
    await editor.paste(USUAL_FILE);
  }
  await page.close();
  const what = `from Enter on a wrong line to its mark and its sentence in 300 lines, slowest of ${times.length}`;
  report(figure('editor-mark', what, Math.max(...times), { unit: 'ms', target: '<= 300' }));
});

test('editor large file', async ({ browser }) => {
  // A median would hide a long pause after Enter.
  const what = `from a key to its paint in 200 kB, mean of ${FLAT_LINES.length} keys`;
  await reportBesideOther({ id: 'editor-large', what, target: '' }, async (url) => {
    const { page, editor } = await open(browser, url, LARGE_FILE);
    const times = await timeKeys(page, FLAT_LINES);
    await expect(editor.text).toHaveValue(/srv\/\n {10}args: \[serve\]\n *$/);
    await page.close();
    return times.reduce((sum, time) => sum + time) / times.length;
  });
});
