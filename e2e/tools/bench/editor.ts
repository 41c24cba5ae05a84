// How fast the editor shows keys and marks mistakes: `npm run bench -- editor`.
import type { Browser, Page } from '@playwright/test';
import { expect, test } from '@playwright/test';
import { figure, median } from '../../../src/tooling/bench/Figure.ts';
import { EditorPanel } from '../../tests/fixtures/EditorPanel.ts';
import { reportBesideOther } from './besideOther.ts';
import { untilIdle, typical } from './busy.ts';
import { report, wait } from './shared.ts';
import { APART_MS, timeKeys } from './timeKeys.ts';

const THROTTLING = 4;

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

/** Opens the same text in Monaco alone, without suggestions, to show what the machine allows. */
async function openPlainMonaco(browser: Browser, url: string): Promise<Page> {
  const page = await browser.newPage();
  const options = {
    value: USUAL_FILE,
    language: 'yaml',
    editContext: false,
    quickSuggestions: false,
    minimap: { enabled: false },
  };
  const body = `<div id="host" style="width: 400px; height: 420px"></div><script src="vs/loader.js"></script>
<script>require.config({ paths: { vs: '/vs' } }); require(['vs/editor/editor.main'], () => monaco.editor.create(host, ${JSON.stringify(options)}))</script>`;
  await page.route('**', (route) => {
    const { pathname } = new URL(route.request().url());
    const path = `${import.meta.dirname}/../../../node_modules/monaco-editor/min${pathname}`;
    return route.fulfill(pathname === '/' ? { contentType: 'text/html', body } : { path });
  });
  await page.goto(url);
  await page.getByRole('textbox').press('ControlOrMeta+End');
  await wait(3000);
  return page;
}

async function throttledKeys(page: Page, rate = THROTTLING): Promise<number[]> {
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setCPUThrottlingRate', { rate });
  return timeKeys(page, CONTAINER);
}

test('editor keys', async ({ browser, baseURL }) => {
  const { page, editor } = await open(browser, baseURL!, USUAL_FILE);
  await untilIdle(page);
  const times = await throttledKeys(page);
  await expect(editor.text).toHaveValue(/\n {14}memory: 64Mi$/);
  await expect(page.locator('.suggest-widget')).toBeAttached();
  await page.close();
  const plain = await openPlainMonaco(browser, baseURL!);
  const plainTimes = await throttledKeys(plain);
  await plain.close();
  const what = `from a key to its paint in 300 lines, CPU throttled ${THROTTLING} times, ${times.length} keys`;
  for (const [id, all, target] of [
    ['editor-key', times, '<= 50'],
    ['editor-key-plain-monaco', plainTimes, ''],
  ] as const) {
    report(figure(`${id}-median`, `${what}: median`, median(all), { unit: 'ms' }));
    report(figure(id, `${what}: p95`, typical([all], 0.95), { unit: 'ms', target }));
  }
});

// Throttling keeps a core busy, so on two cores it also makes the page wait for the draft's worker.
for (const [id, rate, cpu] of [
  ['editor-key-draft-unthrottled', 1, 'at full speed'],
  ['editor-key-draft', THROTTLING, `throttled ${THROTTLING} times`],
] as const)
  test(`editor keys beside the diagram, CPU ${cpu}`, async ({ browser }) => {
    test.slow();
    const what = `from a key to its paint beside the diagram of five objects, CPU ${cpu}: median`;
    await reportBesideOther({ id, what, target: '' }, async (url) => {
      const { page } = await open(browser, url, deployments(5), '&view=application');
      await untilIdle(page);
      const times = await throttledKeys(page, rate);
      await page.close();
      return median(times);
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
