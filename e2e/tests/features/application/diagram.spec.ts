import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { test } from '../../fixtures/test.ts';
import { chainedWorkloads } from '../../../../src/tooling/testing/chainedWorkloads.ts';
import { axeFor } from '../../fixtures/axeFor.ts';
import { chooseEntry } from '../../fixtures/places.ts';

const SHOP = readFileSync(
  new URL('../../../../src/course/scenarios/templates/shop.yaml', import.meta.url),
  'utf8',
);
const THREE_TIERS = readFileSync(
  new URL('../../fixtures/threeTiers.yaml', import.meta.url),
  'utf8',
);
const item = (page: Page, name: RegExp) => page.getByRole('treeitem', { name });

/** Returns the lines of text that reach beyond their box in the page's own font. */
async function cutLines(page: Page): Promise<(string | null)[]> {
  await page.evaluate(() => document.fonts.ready);
  return page.locator('.dg-thing p > :last-child').evaluateAll((spans) =>
    spans.flatMap((span) => {
      const { right } = span.closest('.dg-thing')!.getBoundingClientRect();
      return span.getBoundingClientRect().right > right + 1 ? span.textContent : [];
    }),
  );
}

test.use({ viewport: { width: 1440, height: 900 } });

test('the diagram is walked by keys, scales a workload, and cuts no text', async ({ page }) => {
  await page.goto('/?lang=en&view=application&details=0&paused=1');
  await page.waitForFunction(() => window.kubarium);
  await page.evaluate(async (text) => {
    await window.kubarium.ready;
    await window.kubarium.apply(text);
    await window.kubarium.advance('30s');
  }, SHOP);
  await expect(item(page, /^Service web,.* 2 of 2 Pods ready/)).toBeVisible();
  await expect(
    page.getByRole('tree').locator('[tabindex="0"], button:not([tabindex])'),
  ).toHaveCount(1);
  await expect.poll(() => cutLines(page)).toEqual([]);

  await item(page, /^Namespace bookshop/).focus();
  for (const key of ['ArrowDown', 'ArrowRight', 'ArrowDown']) await page.keyboard.press(key);
  await expect(item(page, /^Deployment web/)).toBeFocused();
  await page.getByRole('tree').getByRole('button', { name: 'One more replica' }).click();
  await page.evaluate(() => window.kubarium.advance('15s'));
  await expect(item(page, /^Pod web-\S+, ready/)).toHaveCount(3);

  await item(page, /^Deployment web/).press('Enter');
  await expect(page.getByRole('region', { name: 'Inspector' })).toContainText('web');
  await page.keyboard.press('Escape');
  await page.keyboard.press('/');
  await expect(page.locator('[data-id="browser/address"]')).toBeFocused();

  await page.setViewportSize({ width: 1366, height: 560 });
  await expect(page.locator('[data-frame="bookshop"]')).toHaveAttribute('data-flat');
  await expect.poll(() => cutLines(page)).toEqual([]);

  // At this width the inspector leaves so little room that the view is stacked.
  await page.setViewportSize({ width: 1280, height: 600 });
  await item(page, /^Deployment web/).press('Enter');
  await expect(page.locator('[data-id="diagram"]')).toHaveAttribute('data-stacked');
  await expect(item(page, /^Deployment web/)).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(page.locator('[data-id="diagram"]')).not.toHaveAttribute('data-stacked');
  await expect(item(page, /^Deployment web/)).toBeFocused();
});

/** Returns the size of each name on screen, and whether it lies wholly in the diagram. */
const namesOnScreen = (page: Page) =>
  page.locator('.ov-name, .dg-title, .dg-name').evaluateAll((names) =>
    names.flatMap((name) => {
      const [own, room] = [
        name.getBoundingClientRect(),
        name.closest('.dg')!.getBoundingClientRect(),
      ];
      const size =
        (parseFloat(getComputedStyle(name).fontSize) * own.height) /
        (name as HTMLElement).offsetHeight;
      const isWhole =
        own.left >= room.left &&
        own.right <= room.right &&
        own.top >= room.top &&
        own.bottom <= room.bottom;
      return own.height > 0
        ? { size, isWhole: isWhole && name.scrollWidth <= Math.ceil(own.width) }
        : [];
    }),
  );

test('a large application is whole and legible, and a panel moves only the camera', async ({
  page,
}) => {
  const expectNames = async (count: number, least: number): Promise<void> => {
    const legible = async () =>
      (await namesOnScreen(page)).filter(({ size, isWhole }) => isWhole && size >= least);
    await expect.poll(legible).toHaveLength(count);
  };
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto('/?lang=en&view=application&details=0&paused=1&focus=Deployment/default/a3');
  await page.waitForFunction(() => window.kubarium);
  await page.evaluate(
    async (text) => {
      await window.kubarium.ready;
      await window.kubarium.apply(text);
      await window.kubarium.advance('20s');
    },
    chainedWorkloads(12)
      .map(({ body }) => JSON.stringify(body))
      .join('\n---\n'),
  );
  await item(page, /^Service a3/).click();
  const card = item(page, /^Deployment a3/);
  const place = await card.getAttribute('style');
  await expect(page.getByRole('region', { name: 'Inspector' })).toContainText('a3');
  await expect(item(page, /^Service a3/)).toBeInViewport({ ratio: 0.99 });
  await expect(card).toHaveAttribute('style', place!);
  await page.getByRole('button', { name: 'All 12 workloads' }).click();
  await expectNames(12, 12);
  const axe = await axeFor(page, '.application-body');
  expect((await axe.analyze()).violations).toEqual([]);
  await chooseEntry(page, 'present/screen');
  await expect(page.locator('.present .ov-card')).toHaveCount(12);
  await expectNames(12, 16);
  await item(page, /^a5, Deployment/).click();
  await expectNames(2, 16);
});

test('three pasted tiers are drawn in full at 1366 × 768, and are dragged and fitted like the map @release', async ({
  page,
  editor,
}) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.goto('/?lang=en&details=0&pace=10');
  await editor.paste(THREE_TIERS);
  await expect(editor.region).toContainText('kind: Service');
  await editor.apply.click();
  await page.getByRole('tab', { name: 'Application' }).click();
  await expect(item(page, /^Pod /)).toHaveCount(5);
  const expectWhole = async (): Promise<void> => {
    for (const thing of await page.getByRole('treeitem').all())
      await expect(thing).toBeInViewport({ ratio: 0.99 });
  };
  await expectWhole();

  const { x, y } = (await item(page, /^Service db/).boundingBox())!;
  await page.mouse.move(x + 60, y + 20);
  await page.mouse.down();
  await page.mouse.move(x - 500, y + 20, { steps: 3 });
  await page.mouse.up();
  await expect(item(page, /^Service web/)).not.toBeInViewport();
  await page.locator('[data-id="browser/address"]').press('Enter');
  await expect(item(page, /^Service web/)).toBeInViewport();
  await page.locator('.dg .camera-tools button').last().click();
  await expectWhole();
});

const RUNNING_SHOP = 'lang=en&seed=1&paused=1&details=0#template=shop&wait=90s';

test('a block of 720 px draws three tiers in full, and a double click only opens a Pod @release', async ({
  page,
}) => {
  await page.setViewportSize({ width: 720, height: 600 });
  await page.goto(`/?embed=application&${RUNNING_SHOP}`);
  const pods = item(page, /^Pod \S+, ready/);
  await expect(pods).toHaveCount(5);
  for (const pod of await pods.all()) await expect(pod).toBeInViewport({ ratio: 0.99 });

  await pods.first().click();
  const name = page.locator('.inside-head-name b');
  const selection = () => page.evaluate(() => getSelection()!.toString());
  await name.hover();
  await page.mouse.down({ clickCount: 2 });
  await page.mouse.up({ clickCount: 2 });
  expect(await selection()).toBe('');
  await name.dblclick();
  expect(await selection()).not.toBe('');
});

test('on a phone the editor folds below the diagram @release', async ({ page, editor }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto(`/?view=application&${RUNNING_SHOP}`);
  await expect(item(page, /^Pod web-\S+, ready/).first()).toBeInViewport({ ratio: 0.99 });
  await expect(editor.apply).toBeHidden();
  await page.locator('[data-id="button/editor"]').click();
  await expect(editor.apply).toBeInViewport();

  await item(page, /^Service web/).press('Enter');
  await expect(editor.apply).toBeHidden();
  await item(page, /^Service web/).press('Escape');
  await expect(editor.apply).toBeInViewport();
});

test("opening a Service's menu leaves the diagram in place @release", async ({ page }) => {
  await page.goto(`/?view=application&${RUNNING_SHOP}`);
  await expect(item(page, /^Service web,.* 2 of 2 Pods ready/)).toBeVisible();
  await page.locator('[data-id="send/Service/bookshop/web"]').click();
  await expect(page.getByRole('menuitem').first()).toBeInViewport();
  // The zoom buttons appear as soon as the camera moves.
  await expect(page.locator('.dg .camera-tools')).toHaveCount(0);
});
