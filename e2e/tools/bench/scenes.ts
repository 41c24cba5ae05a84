// Main-thread time of the scenes and of the view Traffic at Story pace: `npm run bench -- scenes`.
import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { test } from '@playwright/test';
import { figure } from '../../../src/tooling/bench/Figure.ts';
import '../../tests/fixtures/kubarium.ts';
import { busy, MEASURE_MS, ROUNDS, rounds, typical, untilIdle } from './busy.ts';
import { report } from './shared.ts';

/** Powers off the machine on which a component leads. */
async function stopLeader(page: Page, component: string): Promise<void> {
  const leader = page.getByRole('listitem', { name: new RegExp(`^${component} on .*, leader`) });
  const [target = ''] = (await leader.getAttribute('data-id'))!.split('/');
  await page.evaluate(
    (t) => window.kubarium.fault({ kind: 'stop', target: t, how: 'power' }),
    target,
  );
}

const UNHEALTHY = `apiVersion: v1
kind: Pod
metadata: { name: app }
spec:
  nodeName: worker-1
  containers: [{ name: app, image: "nginx:1.27", livenessProbe: { tcpSocket: { port: 81 }, periodSeconds: 1 } }]`;

const DEPLOYMENT = readFileSync(
  new URL('../../../src/course/scenarios/templates/deployment.yaml', import.meta.url),
  'utf8',
);

/** Applies a manifest, and presses Why at a caption. */
async function showHow(page: Page, manifest: string, caption: string): Promise<void> {
  await page.evaluate((text) => window.kubarium.apply(text, { wait: false }), manifest);
  await page
    .locator('.caption', { hasText: caption })
    .locator('[data-id="button/show-how"]')
    .click({ timeout: 120_000 });
}

const STARTS: Readonly<Record<string, (page: Page) => Promise<void>>> = {
  schedule: (page) => page.locator('[data-id="button/apply"]').click(),
  election: (page) => stopLeader(page, 'etcd'),
  lease: (page) => stopLeader(page, 'kube-scheduler'),
  gates: (page) => showHow(page, UNHEALTHY, 'API server authenticates'),
  write: (page) => showHow(page, UNHEALTHY, 'etcd saves the change'),
  reconcile: (page) => showHow(page, DEPLOYMENT, 'creates ReplicaSet'),
  probe: (page) => showHow(page, UNHEALTHY, 'Unhealthy'),
};

/** The scheduler's scene is drawn on the map; the others cover it. */
function sceneOf(page: Page, kind: string): Locator {
  return kind === 'schedule'
    ? page.getByRole('group', { name: /^Scheduling of/ })
    : page.locator(`.scene-cover[data-scene="${kind}"]`);
}

async function open(page: Page): Promise<void> {
  await page.goto('/?lang=en&seed=1&details=0');
  await page.evaluate(() => window.kubarium.ready);
  await untilIdle(page);
}

test.use({ storageState: { cookies: [], origins: [] } });

for (const [kind, start] of Object.entries(STARTS)) {
  test(`scenes ${kind}`, async ({ browser, page }) => {
    await open(page);
    const idle = await rounds(browser, page);
    const playing = [];
    for (let round = 0; round < ROUNDS; round++) {
      if (round > 0) await open(page);
      await start(page);
      await sceneOf(page, kind).waitFor({ timeout: 60_000 });
      playing.push(await busy(browser, page, MEASURE_MS));
    }
    const more = typical(playing, 0.95) - typical(idle, 0.95);
    const what = `main thread busy a frame above idle, p95, in the scene ${kind}`;
    report(figure('scenes', what, more, { unit: 'ms', target: '<= 8' }));
  });
}

test('scenes path', async ({ browser, page }) => {
  await open(page);
  await page.getByRole('tab', { name: 'Traffic', exact: true }).click();
  await page.getByRole('button', { name: 'Add an example' }).click();
  const caption = page.locator('[data-id="caption"]');
  await caption.getByText('only writes them').waitFor({ timeout: 60_000 });
  await page.waitForTimeout(3_000);
  const idle = await rounds(browser, page);
  const sending = [];
  for (let round = 0; round < ROUNDS; round++) {
    await page.getByRole('button', { name: '× 12' }).click();
    sending.push(await busy(browser, page, MEASURE_MS));
    await caption.getByText('answered 12 requests').waitFor();
  }
  const more = typical(sending, 0.95) - typical(idle, 0.95);
  const what = 'main thread busy a frame above idle, p95, during twelve requests in Traffic';
  report(figure('scenes', what, more, { unit: 'ms', target: '<= 8' }));
});

/** The steps of the built-in lecture that show the scenes without a caption of their own. */
const SLIDES = {
  even: 'even',
  request: 'userspace',
  lookup: 'name-lookup',
  network: 'pod-network',
};
/** About the time that a step of a scene lasts at Story pace. */
const SLIDE_MS = 2_500;

for (const [kind, step] of Object.entries(SLIDES)) {
  test(`scenes ${kind}`, async ({ browser, page }) => {
    await page.goto(`/?lang=en&lecture=core-concepts&step=${step}`);
    await page.locator(`[data-step="${step}.1"][aria-busy="false"]`).waitFor({ timeout: 60_000 });
    await untilIdle(page);
    const idle = await rounds(browser, page);
    const turnSlides = async (): Promise<void> => {
      for (const key of ['PageDown', 'PageUp']) {
        await page.waitForTimeout(SLIDE_MS / 5);
        await page.keyboard.press(key);
        await page.waitForTimeout((SLIDE_MS * 4) / 5);
      }
    };
    const playing = [];
    for (let round = 0; round < ROUNDS; round++) {
      const [frames] = await Promise.all([busy(browser, page, MEASURE_MS), turnSlides()]);
      playing.push(frames);
    }
    const more = typical(playing, 0.95) - typical(idle, 0.95);
    const what = `main thread busy a frame above idle, p95, on the slides of the scene ${kind}`;
    report(figure('scenes', what, more, { unit: 'ms', target: '<= 8' }));
  });
}
