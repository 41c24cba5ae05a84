// What a draft costs: `npm run bench -- draft`.
import type { Page } from '@playwright/test';
import { expect, test } from '@playwright/test';
import { figure, median } from '../../../src/tooling/bench/Figure.ts';
import { EditorPanel } from '../../tests/fixtures/EditorPanel.ts';
import { untilIdle } from './busy.ts';
import { cpuShare, UNIT } from './cpuShare.ts';
import { heaps } from './heaps.ts';
import { report, wait } from './shared.ts';
import { timeKeys } from './timeKeys.ts';

/** Five objects. The text ends with the name of the last one. */
const SHOP = `apiVersion: v1
kind: ConfigMap
metadata: { name: web }
data: { PODINFO_UI_MESSAGE: Corner Books }
---
apiVersion: v1
kind: Secret
metadata: { name: web }
stringData: { TOKEN: tulip }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 3
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers:
        - name: web
          image: stefanprodan/podinfo:6.14.1
          envFrom: [{ configMapRef: { name: web } }, { secretRef: { name: web } }]
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec: { selector: { app: web }, ports: [{ port: 80, targetPort: 9898 }] }
---
apiVersion: networking.k8s.io/v1
kind: Ingress
spec: { defaultBackend: { service: { name: web, port: { number: 80 } } } }
metadata:
  name: shop-100`;

const drawn = (number: number): string => `[data-draft][data-id="Ingress/default/shop-${number}"]`;

test.use({ viewport: { width: 1366, height: 641 } });

/** Opens the diagram beside the file, which has not had a draft yet. */
async function open(page: Page, query = ''): Promise<EditorPanel> {
  await page.goto(`?lang=en&seed=1${query}`);
  await page.evaluate(() => window.kubarium.ready);
  const editor = new EditorPanel(page);
  await editor.paste(SHOP);
  await page.locator('[data-id="tab/application"]').click();
  await untilIdle(page);
  await editor.focus();
  return editor;
}

/** Changes the number at the end of the line, and leaves the caret there. */
async function rename(page: Page, number: number): Promise<void> {
  await page.keyboard.press('End');
  await page.keyboard.press('Control+Shift+ArrowLeft');
  await page.keyboard.insertText(String(number));
}

test('draft delay', async ({ page }) => {
  await open(page);
  // Enter at the end of the unchanged line is the first edit.
  const [first] = await timeKeys(page, '\n', drawn(100));
  const times: number[] = [];
  for (let number = 101; number <= 120; number++) {
    await page.keyboard.press('ArrowUp');
    await rename(page, number);
    await wait(500);
    expect(await page.locator(drawn(number)).count(), 'drawn before Enter').toBe(0);
    times.push(...(await timeKeys(page, '\n', drawn(number))));
  }
  const what = 'from Enter to the painted draft of five objects';
  const options = { unit: 'ms', target: '<= 600' };
  report(figure('draft-first', `${what}: the first`, first!, { ...options, target: '<= 1500' }));
  report(figure('draft-median', `${what}: median of the next 20`, median(times), options));
  report(figure('draft-slowest', `${what}: slowest of them`, Math.max(...times), options));
});

test('draft beside a command', async ({ page }) => {
  const editor = await open(page, '&paused=1');
  const timeCommand = () =>
    page.evaluate(async () => {
      const start = performance.now();
      await window.kubarium.kubectl('get nodes');
      return performance.now() - start;
    });
  const alone: number[] = [];
  while (alone.length < 5) alone.push(await timeCommand());
  await editor.paste(SHOP.replace('replicas: 3', 'replicas: 2000'));
  await page.getByText('too long to update').waitFor();
  await page.locator('[data-id="picture/draft"]').click();
  await page.getByText('Updating').waitFor();
  const beside = await timeCommand();
  await page.getByText('Updating').waitFor({ timeout: 1000 });
  const what = 'what a long draft adds to kubectl get nodes';
  report(figure('draft-command', what, beside - median(alone), { unit: 'ms', target: '<= 100' }));
});

test('draft memory and rest', async ({ page, browser }) => {
  test.setTimeout(1_800_000);
  await open(page, '&paused=1');
  const without = await cpuShare({ browser });
  const session = await page.context().newCDPSession(page);
  const totals: number[] = [];
  for (let edit = 1; edit <= 500; edit++) {
    await rename(page, 100 + edit);
    await page.keyboard.press('ArrowUp');
    await page.waitForFunction((box) => document.querySelector(box) !== null, drawn(100 + edit));
    await page.keyboard.press('ArrowDown');
    if (edit === 50 || edit === 500)
      totals.push(Object.values(await heaps(session)).reduce((sum, bytes) => sum + bytes));
  }
  const what = 'heaps of the page and the worker after 500 edits, over those after 50';
  report(figure('draft-memory', what, totals[1]! / totals[0]!, { unit: '', target: '<= 1.2' }));
  const rest = (await cpuShare({ browser })) - without;
  const options = { unit: UNIT, target: '<= 1' };
  report(
    figure('draft-rest', 'an untouched draft, minus the paused page without it', rest, options),
  );
});
