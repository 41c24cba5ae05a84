import type { Locator, Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { sweep } from '../../../../src/tooling/testing/sweep.ts';
import '../../fixtures/kubarium.ts';
import { test } from '../../fixtures/test.ts';

const byId = (page: Page, id: string) => page.locator(`[data-id="${id}"]`);
const boxOf = async (part: Locator) => (await part.boundingBox())!;

test.use({ reducedMotion: 'reduce' });

async function open(page: Page, query: string): Promise<void> {
  await page.setViewportSize({ width: 1366, height: 641 });
  await page.goto(`/?details=0&paused=1&view=application&${query}`);
  await page.evaluate(() => window.kubarium.ready);
}

const run = (page: Page, line: string) =>
  page.evaluate(async (command) => {
    await window.kubarium.kubectl(command);
    await window.kubarium.advance('30s');
  }, line);

/** Runs in the page: names the controls of the row that overlap, leave it, or come before the views. */
function faultsOf(bar: Element): string[] {
  const row = bar.getBoundingClientRect();
  const parts = [...bar.querySelectorAll('button, a, select, .problem-count')]
    .map((part) => ({ name: part.textContent, box: part.getBoundingClientRect() }))
    .filter(({ box }) => box.width > 1);
  return parts.flatMap(({ name, box }, i) => [
    ...(box.right > row.right || box.left < parts[0]!.box.left - 4 ? [`${name} is outside`] : []),
    ...parts
      .slice(i + 1)
      .filter(({ box: b }) => Math.min(b.right, box.right) - Math.max(b.left, box.left) > 1)
      .filter(({ box: b }) => Math.min(b.bottom, box.bottom) - Math.max(b.top, box.top) > 1)
      .map((other) => `${name} overlaps ${other.name}`),
  ]);
}

for (const language of sweep(['en', 'ko'], ['en'])) {
  test(`the views come first and never move, and nothing in their row overlaps: ${language}`, async ({
    page,
  }) => {
    await open(page, `lang=${language}&template=service&wait=30s`);
    await run(page, 'run broken --image=nginx:nope');
    const bar = page.locator('.view-bar');
    const views = bar.getByRole('tablist').first();
    await expect(bar.locator('button.problem-count')).toBeVisible();
    for (const width of sweep(
      [900, 901, 1024, 1100, 1140, 1280, 1366, 1600, 1920],
      [901, 1280, 1920],
    )) {
      await page.setViewportSize({ width, height: width > 1500 ? 1080 : 641 });
      await page.evaluate(() => window.kubarium.shown());
      await page.locator('#tab-cluster').click();
      const place = await boxOf(views);
      expect(place.x - (await boxOf(bar)).x).toBeLessThan(20);
      for (const id of [
        'tab/application',
        'tab/over-time',
        'switch/details',
        'tab/diagram',
        'tab/traffic-view',
        'switch/details',
        'tab/cluster',
      ]) {
        await byId(page, id).click();
        await expect.poll(() => bar.evaluate(faultsOf), `${width} ${id}`).toEqual([]);
        const { x, y } = await boxOf(views);
        expect(Math.hypot(x - place.x, y - place.y), `${width} ${id}`).toBeLessThan(1);
      }
    }
  });
}

test('an unused browser is one line at its wire, and Draft is below the views', async ({
  page,
  editor,
}) => {
  await open(page, 'lang=en&template=ingress&wait=30s');
  const line = byId(page, 'browser').locator('header');
  const wire = page.locator('[data-lead] path');
  await expect(wire).toBeAttached();
  await expect(page.locator('.browser-page')).toBeHidden();
  expect((await boxOf(line)).height).toBeLessThan(36);
  const middleOf = (part: Locator) => boxOf(part).then(({ y, height }) => y + height / 2);
  const gap = async () => Math.abs((await middleOf(line)) - (await middleOf(wire)));
  await expect.poll(gap).toBeLessThan(3);
  const diagram = await boxOf(byId(page, 'diagram'));
  await byId(page, 'visit/open').click();
  await expect(page.locator('.browser-page')).toBeVisible();
  expect(await boxOf(byId(page, 'diagram'))).toEqual(diagram);

  await editor.paste('apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: more\n');
  const bar = await boxOf(page.locator('.view-bar'));
  const draft = page.locator('.draft-switch');
  await expect(draft).toBeVisible();
  expect((await boxOf(draft)).y).toBeGreaterThanOrEqual(bar.y + bar.height);
  expect(await boxOf(byId(page, 'diagram'))).toEqual(diagram);
});

test("a rollout's button takes no room from a large diagram", async ({ page }) => {
  await open(page, 'lang=en&template=cinema&wait=60s');
  await expect(page.locator('.application[data-bar] .dg')).toBeVisible();
  const diagram = await boxOf(byId(page, 'diagram'));
  await run(page, 'rollout restart deployment -A');
  await expect(byId(page, 'button/unfold-rollout').first()).toBeInViewport({ ratio: 1 });
  expect(await boxOf(byId(page, 'diagram'))).toEqual(diagram);
});

test('Details opens no inspector, and the note about restored work takes no room', async ({
  page,
}) => {
  const inspector = page.getByRole('region', { name: 'Inspector' });
  await open(page, 'lang=en');
  await byId(page, 'tab/cluster').click();
  await byId(page, 'switch/details').click();
  await expect(page.getByLabel('Virtual time')).toBeVisible();
  await expect(inspector).toHaveCount(0);
  await byId(page, 'Node/worker-1').getByRole('button').first().click();
  await byId(page, 'button/close-inspector').click();
  await expect(inspector).toHaveCount(0);

  await run(page, 'run web --image=nginx');
  await page.evaluate(() => window.kubarium.keep());
  await page.reload();
  const note = byId(page, 'note/keep');
  await expect(note).toBeInViewport({ ratio: 1 });
  const caption = await boxOf(page.locator('.caption'));
  expect(caption.width).toBe(1366);
  const { y, height } = await boxOf(note);
  expect(y + height).toBeLessThanOrEqual(caption.y);
  await byId(page, 'tab/application').click();
  expect(await note.count()).toBe(0);
  expect(await boxOf(page.locator('.caption'))).toEqual(caption);
});
