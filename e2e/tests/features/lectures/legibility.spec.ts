import { fileURLToPath } from 'node:url';
import type { Locator, Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { boundsOf, overlaps, type Rect } from '../../../../src/app/base/kit/geometry.ts';
import { test } from '../../fixtures/test.ts';

test.use({ reducedMotion: 'reduce' });

const PHONE = { width: 390, height: 844 };
const TABLET = { width: 820, height: 1180 };
const PROJECTOR = { width: 1280, height: 720 };
const LECTURE = fileURLToPath(new URL('../../fixtures/troubledSlides.yaml', import.meta.url));

const byId = (page: Page, id: string) => page.locator(`[data-id="${id}"]`);

async function boxesOf(parts: Locator): Promise<Rect[]> {
  await parts.first().waitFor({ state: 'attached' });
  return parts.evaluateAll((all) =>
    all
      .map((part) => part.getBoundingClientRect())
      .map(({ x, y, width: w, height: h }) => ({ x, y, w, h }))
      .filter(({ w, h }) => w + h > 0),
  );
}

async function expectApart(some: Locator, others: Locator, gap = 0): Promise<void> {
  const touching = async () => {
    const boxes = await boxesOf(others);
    return (await boxesOf(some)).filter((a) => boxes.some((b) => overlaps(a, b, gap)));
  };
  await expect.poll(touching).toEqual([]);
}

/** Returns the size of a label's type on the screen, in CSS pixels. */
function typeSizeOf(label: Locator): Promise<number> {
  return label.evaluate((element) => {
    const scale =
      element instanceof SVGGraphicsElement
        ? element.getScreenCTM()!.a
        : element.getBoundingClientRect().width / (element as HTMLElement).offsetWidth;
    return scale * parseFloat(getComputedStyle(element).fontSize);
  });
}

/** Presents the first file up to the scheduler's first step. */
async function presentFilter(page: Page): Promise<void> {
  await page.goto('/?lang=en&details=0&scenario=mixed');
  await page.getByRole('button', { name: 'Present' }).press('Enter');
  await page.getByRole('menuitem', { name: 'This screen' }).press('Enter');
  const caption = byId(page, 'caption');
  await expect(caption).toContainText('nginx.yaml');
  for (;;) {
    const before = (await caption.textContent())!;
    if (before.includes('rules out')) return;
    await page.keyboard.press('PageDown');
    await expect(caption).not.toHaveText(before);
    await page.evaluate(() => window.kubarium.shown());
  }
}

test('slides point at their subject, fill their space, and say where a request stopped', async ({
  page,
}) => {
  await page.route('**/troubled.yaml', (route) => route.fulfill({ path: LECTURE }));
  await page.goto('/?lang=en&lecture=troubled.yaml');
  const slide = (id: string) => page.locator(`[data-step="${id}.1"][aria-busy="false"]`);
  const pointedPods = async () => {
    const [pointer] = await boxesOf(slide('readiness').locator('.problem-pointers path'));
    // Where room is short, the other Pods are marks and come last.
    const boxes = [0, 1, 2].map((i) => slide('readiness').locator(`[data-id$="/web-${i}"]`));
    const pods = (await Promise.all(boxes.map(boxesOf))).flat();
    // A pointer that comes from below ends at its upper left corner.
    return pods.map((pod) => overlaps({ ...pointer!, w: 0, h: 0 }, pod, 3));
  };
  for (const size of [PHONE, PROJECTOR]) {
    await page.setViewportSize(size);
    await expect(page.locator('.dg[data-stacked]')).toHaveCount(size === PHONE ? 1 : 0);
    await expect.poll(pointedPods).toEqual([false, true, false]);
  }

  const expectWide = async (id: string) => {
    await page.keyboard.press('PageDown');
    const parts = slide(id).locator('.dg-thing, .dg-browser, .problem-callout');
    await expect
      .poll(async () => boundsOf(await boxesOf(parts)).w)
      .toBeGreaterThan(0.75 * PROJECTOR.width);
  };
  await expectWide('memory');
  await expect(slide('memory').locator('.problem-callout')).toBeInViewport({ ratio: 0.99 });
  await page.keyboard.press('PageDown');
  await expect(slide('stale').locator('.problem-callout')).toHaveText([/COLOR/, /TOKEN/]);
  for (const source of ['ConfigMap/shop/settings', 'Secret/shop/db'])
    await expect(byId(page, source)).toHaveAttribute('data-tone', 'amber');
  for (const id of ['ingress', 'policy']) {
    await expectWide(id);
    await expect(slide(id).locator('[data-id="diagram/browser"]')).toBeInViewport({ ratio: 0.99 });
    expect(await typeSizeOf(slide(id).getByText('targetPort').first())).toBeGreaterThan(19.9);
  }
  const stops = slide('policy').getByRole('list', { name: 'Steps of the request' });
  await expect(stops).toContainText(/A NetworkPolicy drops the request.*only-web/);
  expect(await stops.evaluate((list) => list.closest('[inert]'))).toBeNull();

  await page.keyboard.press('PageDown');
  for (const size of [TABLET, PHONE]) {
    await page.setViewportSize(size);
    await expectApart(
      slide('add-ons').locator('.beside-name b'),
      slide('add-ons').locator('.node-cells, [data-id^="Pod/"]'),
    );
  }
});

test('the offers cover neither the explanation on a phone nor their own titles @release', async ({
  page,
}) => {
  await page.setViewportSize(PHONE);
  await page.goto('/?lang=ko');
  await byId(page, 'button/apply').click();
  await byId(page, 'offer/three').click();
  await expect(page.locator('.offer')).toHaveCount(3);
  const notes = page.locator('.editor-notes');
  await expect(notes).toContainText('kubectl delete pod');
  await expectApart(page.locator('.offer-bubble'), notes);
  await expect(byId(page, 'button/apply')).toBeInViewport({ ratio: 1 });
  await page.setViewportSize({ width: 1440, height: 900 });
  await expect(page.locator('.offer-bubble')).toHaveAttribute('data-side', 'docked');
  await expectApart(page.locator('.offer-pod'), page.locator('.offer b'), 4);
});

test('the scheduling scene fills an upright screen @release', async ({ page }) => {
  // A window in full screen cannot be resized.
  await page.addInitScript(() => Reflect.deleteProperty(Element.prototype, 'requestFullscreen'));
  await presentFilter(page);
  for (const size of [TABLET, PHONE]) {
    await page.setViewportSize(size);
    const cards = page.locator('.sched-node');
    await expect
      .poll(async () => boundsOf(await boxesOf(cards)).h)
      .toBeGreaterThan(0.55 * size.height);
    await expect(cards.last()).toBeInViewport({ ratio: 0.99 });
  }
});

test.describe('at 200 % zoom', () => {
  test.use({ viewport: { width: 683, height: 384 }, deviceScaleFactor: 2 });

  /** Expects a label at its usual size in CSS pixels, which the zoom doubles, and turns the wheel over the picture until it is in view. */
  async function expectReadable(page: Page, labels: Locator): Promise<void> {
    const label = labels.filter({ visible: true }).last();
    await expect.poll(() => typeSizeOf(label)).toBeGreaterThan(11);
    await page.mouse.move(600, 200);
    const hiddenBy = async () => {
      const { y, h } = boundsOf(await boxesOf(label));
      const caption = boundsOf(await boxesOf(page.locator('.caption')));
      const distance = Math.round(Math.min(y, Math.max(0, y + h - caption.y)));
      await page.mouse.wheel(0, distance);
      return Math.abs(distance);
    };
    await expect.poll(hiddenBy).toBe(0);
    await expect(label).toBeInViewport();
    await expect(byId(page, 'caption')).toBeInViewport();
  }

  test('labels grow, and the wheel reaches both ends of every view @release', async ({ page }) => {
    await page.goto('/?lang=en');
    await expect(byId(page, 'button/apply')).toBeInViewport({ ratio: 1 });
    await byId(page, 'button/apply').click();
    await expect(byId(page, 'offer/request')).toBeInViewport({ ratio: 1 });
    for (const text of ['Pod network', 'cp-1'])
      await expectReadable(page, byId(page, 'region/cluster').getByText(text, { exact: true }));
    await byId(page, 'offer/request').click();
    await byId(page, 'button/scene-link').waitFor();
    for (const text of ['client', 'nginx'])
      await expectReadable(
        page,
        byId(page, `Pod/default/${text}`).getByText(text, { exact: true }),
      );
    await byId(page, 'button/scene-link').click();
    for (const text of ['DNAT', 'client'])
      await expectReadable(page, page.locator('.traffic-stage svg text', { hasText: text }));
    await page.getByRole('tab', { name: 'Race' }).click();
    for (const mode of ['nftables', 'userspace'])
      await expectReadable(page, byId(page, `race/${mode}`).locator('.race-name'));
  });
});

/** Returns by how much the pixels at the left edge of an element differ from a gray level, from 0 to 255. */
async function differenceOf(part: Locator, background: number): Promise<number> {
  const { x, y, h } = boundsOf(await boxesOf(part));
  const png = await part
    .page()
    .screenshot({ clip: { x: x + 3, y: y + h / 4, width: 1, height: 1 } });
  const channels = await part.page().evaluate(
    async (bytes) => {
      const context = new OffscreenCanvas(1, 1).getContext('2d')!;
      context.drawImage(await createImageBitmap(new Blob([new Uint8Array(bytes)])), 0, 0);
      return [...context.getImageData(0, 0, 1, 1).data].slice(0, 3);
    },
    [...png],
  );
  return Math.max(...channels.map((channel) => Math.abs(channel - background)));
}

test('forced colors keep bars and selections visible, in a dark and a light palette @release', async ({
  page,
}) => {
  const expectVisibleBar = async (bar: Locator) => {
    for (const [colorScheme, background] of [
      ['dark', 0],
      ['light', 255],
    ] as const) {
      await page.emulateMedia({ forcedColors: 'active', colorScheme });
      await expect(page.locator('body')).toHaveCSS(
        'background-color',
        `rgb(${background}, ${background}, ${background})`,
      );
      await expect.poll(() => differenceOf(bar, background)).toBeGreaterThan(90);
    }
  };
  await presentFilter(page);
  await page.keyboard.press('PageDown');
  await expectVisibleBar(page.locator('.sched-row p').first());
  await page.goto('/?lang=en&seed=1&details=0&view=traffic');
  for (const chosen of [byId(page, 'mode/iptables'), page.getByRole('tab', { name: 'Path' })])
    await expect(chosen).toHaveCSS('outline', /solid 2px/);
  await expect(byId(page, 'mode/ipvs')).toHaveCSS('outline-style', 'none');
  await page.getByRole('tab', { name: 'Race' }).click();
  await expectVisibleBar(byId(page, 'race/iptables').locator('.race-bar'));
});
