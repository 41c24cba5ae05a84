import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { axeFor } from '../../fixtures/axeFor.ts';
import { TaskStrip } from '../../fixtures/TaskStrip.ts';
import { test } from '../../fixtures/test.ts';
import { openPlace } from '../../fixtures/places.ts';

/** More faults for the lesson `wrong-selector`, each with a cause that no symptom contains. */
const FAULTS = `
apiVersion: v1
kind: Service
metadata: { name: far }
spec: { selector: { app: web }, ports: [{ port: 80, targetPort: 64123 }] }
---
apiVersion: v1
kind: Pod
metadata: { name: unready }
spec:
  containers:
    - { name: a, image: 'nginx:1.27', readinessProbe: { httpGet: { path: /nowhere, port: 80 } } }
---
apiVersion: v1
kind: Pod
metadata: { name: unset }
spec: { containers: [{ name: a, image: 'nginx:1.27', envFrom: [configMapRef: { name: absent }] }] }
---
apiVersion: v1
kind: Pod
metadata: { name: huge }
spec: { containers: [{ name: a, image: 'nginx:1.27', resources: { requests: { cpu: 500 } } }] }
`;
const CAUSES =
  /website|64123|nowhere|absent|Insufficient|nodes are available|Pods match|no endpoints/i;

const byId = (page: Page, id: string) => page.locator(`[data-id="${id}"]`);
const tab = (page: Page, name: string) => page.getByRole('tab', { name, exact: true });
const problems = (page: Page) => page.evaluate(() => window.kubarium.problems());

/** Returns all text of the page, with accessible names and tooltips. */
function allText(page: Page): Promise<string> {
  return page.evaluate(() => {
    const named = [...document.querySelectorAll('[aria-label], [aria-description], [title]')];
    const names = named.flatMap((e) =>
      ['aria-label', 'aria-description', 'title'].map((name) => e.getAttribute(name)),
    );
    // A script lists the names of the page's files.
    const parts = [...document.querySelectorAll('body > :not(script)')];
    return [...parts.map((part) => part.textContent), ...names].join('\n');
  });
}

test.use({ viewport: { width: 1366, height: 768 } });

test('an opened Pod shows which file a restart and a deletion take', async ({ page }) => {
  const strip = new TaskStrip(page);
  await page.goto('/?lang=en&lesson=what-survives&pace=10');
  // Each task opens the storage picture.
  const continueInPod = async () => {
    await strip.press('continue');
    await strip.expectPhase('open');
    await byId(page, 'what-if/pod').press('Escape');
    await page.locator('[data-id^="Pod/default/app-"]').click();
  };
  await strip.press('run');
  await continueInPod();
  await expect(byId(page, 'files/own')).toContainText('/tmp/a');
  await byId(page, 'container/kill').click();
  await expect(byId(page, 'files/lost')).toContainText('/tmp/a');
  await expect(byId(page, 'volume/cache').getByTitle('b', { exact: true })).toBeInViewport();
  const axe = await (await axeFor(page, '[data-id="region/pod"]')).analyze();
  expect(axe.violations).toEqual([]);
  await continueInPod();
  await byId(page, 'inside/delete').click();
  await byId(page, 'result/live').click();
  // In a lesson the new Pod opens by itself.
  await expect(byId(page, 'volume/data').getByTitle('c', { exact: true })).toBeVisible();
  await expect(byId(page, 'volume/cache')).toContainText('no files');
  await page.keyboard.press('Escape');
  await expect(
    page.locator('[data-id^="Pod/default/app-"]:not([data-state="leaving"])'),
  ).toBeFocused();
});

test('a troubleshooting lesson names no cause in any view, until they are asked for @release', async ({
  page,
}) => {
  const strip = new TaskStrip(page);
  const expectNoCause = async () => expect(await allText(page)).not.toMatch(CAUSES);
  await page.goto('/?lang=en&lesson=wrong-selector&pace=10');
  await strip.expectPhase('open');
  await byId(page, 'Service/default/web').click();
  await expect(byId(page, 'hidden/details')).toBeVisible();
  await page.evaluate(async (yaml) => {
    await window.kubarium.apply(yaml);
    await window.kubarium.advance('40s');
  }, FAULTS);
  await strip.press('run');
  await expect(byId(page, 'region/terminal')).toContainText('exit code 7');
  await expectNoCause();

  await byId(page, 'button/more-controls').click();
  await tab(page, 'Cluster').click();
  await openPlace(page, 'timeline');
  for (const name of ['unset', 'huge', 'unready']) {
    await byId(page, `Pod/default/${name}`).getByRole('button').click();
    await expect(page.getByRole('heading', { name, exact: true })).toBeVisible();
    await expectNoCause();
  }
  await page.getByRole('tab', { name: /^Events/ }).click();
  await expect(page.getByRole('tabpanel', { name: 'Events' })).toContainText('probe failed');
  await byId(page, 'action/pod/open').click();
  await expect(byId(page, 'container/a')).toContainText('not ready');
  await expectNoCause();
  await tab(page, 'Traffic').click();
  await expect(tab(page, 'Rules')).toHaveCount(0);
  await expect(byId(page, 'hidden/panel')).toHaveCount(1);
  await expectNoCause();

  await page.evaluate(() => window.kubarium.keep());
  await page.reload();
  await strip.expectPhase('open');
  await expect(byId(page, 'hidden/bar')).toHaveText('Causes hidden');
  expect(await problems(page)).toEqual([]);
  await strip.choose('causes');
  expect((await problems(page)).map((p) => p.object)).toContain('Service/default/web');
  await tab(page, 'Cluster').click();
  await byId(page, 'Pod/default/unready').getByRole('button').click();
  await expect(page.getByRole('region', { name: 'Containers' })).toContainText('probe is failing');
});

test('the exam hides the causes and has no button for them @release', async ({ page }) => {
  const strip = new TaskStrip(page);
  await page.goto('/?lang=en&exam=104');
  await expect(byId(page, 'region/terminal')).toBeVisible();
  await strip.expectPhase('open');
  await expect(byId(page, 'hidden/bar')).toBeVisible();
  await strip.press('menu');
  await expect(strip.part('finish')).toBeVisible();
  await expect(strip.part('causes')).toHaveCount(0);
});
