import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { test } from '../../fixtures/test.ts';
import { chooseEntry } from '../../fixtures/places.ts';

test.use({ viewport: { width: 1280, height: 720 }, deviceScaleFactor: 2, reducedMotion: 'reduce' });

/** Runs in the page. Returns the sizes of two PNG files, and the share of pixels in which they clearly differ. */
async function compare(files: readonly string[]) {
  const [a, b] = await Promise.all(
    files.map(async (base64) => {
      const image = Object.assign(new Image(), { src: `data:image/png;base64,${base64}` });
      await image.decode();
      const { width, height } = image;
      const context = new OffscreenCanvas(width, height).getContext('2d')!;
      context.drawImage(image, 0, 0);
      return context.getImageData(0, 0, width, height);
    }),
  );
  // The screen may have the picture at a fraction of a pixel.
  const near = [-1, 0, 1].flatMap((y) => [-1, 0, 1].map((x) => 4 * (y * a!.width + x)));
  const differing = a!.data.filter(
    (green, i) => i % 4 === 1 && !near.some((step) => Math.abs(green - b!.data[i + step]!) <= 60),
  );
  return {
    sizes: [a, b].map((data) => `${data!.width} ${data!.height}`),
    share: differing.length / (a!.width * a!.height),
  };
}

/** Runs in the page. Keeps the text and the ranges of the fonts in the last SVG from which a picture was drawn. */
function noteFonts(): void {
  const serializer = new XMLSerializer();
  const serialize = serializer.serializeToString.bind(serializer);
  XMLSerializer.prototype.serializeToString = (node) => {
    const svg = serialize(node);
    sessionStorage['text'] = node.textContent;
    const faces = svg.match(/@font-face[^}]*url\("data:[^}]*/g) ?? [];
    sessionStorage['fonts'] = faces
      .map((face) => /unicode-range: ([^,;]*)/.exec(face)?.[1])
      .join(' ');
    return svg;
  };
}

/** Runs in the page. Saving asks for the fonts once the controls are gone, and now waits there for the event `release`. */
function holdSaving(): void {
  const { ready } = document.fonts;
  const released = new Promise((resolve) => addEventListener('release', resolve, { once: true }));
  delete document.body.dataset['held'];
  Object.defineProperty(document.fonts, 'ready', {
    configurable: true,
    get() {
      Reflect.deleteProperty(document.fonts, 'ready');
      document.body.dataset['held'] = '';
      return released.then(() => ready);
    },
  });
}

/** Saves a picture, and compares it with what the browser has drawn meanwhile. `control` is left out of both. */
async function expectPicture(
  page: Page,
  save: () => Promise<void>,
  { of, control }: { of: Locator; control?: string },
  name: string,
) {
  await page.evaluate(() => window.kubarium.shown());
  const left = control === undefined ? undefined : of.locator(control).first();
  if (left) await expect(left).toBeVisible();
  await page.evaluate(holdSaving);
  await save();
  await page.locator('body[data-held]').waitFor();
  if (left) await expect(left).toBeHidden();
  const drawn = await of.screenshot({
    style: '[data-no-picture], .presenter-bar { visibility: hidden }',
  });
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    page.evaluate(() => dispatchEvent(new Event('release'))),
  ]);
  expect(file.suggestedFilename()).toBe(`kubarium-${name}.png`);
  if (left) await expect(left).toBeVisible();
  const files = [readFileSync(await file.path()), drawn].map((b) => b.toString('base64'));
  const { sizes, share } = await page.evaluate(compare, files);
  expect(sizes[0]).toBe(sizes[1]);
  expect.soft(share, name).toBeLessThan(0.0005);
}

test('a view, a scene and a slide are saved as they are drawn, with Korean fonts and in the dark theme', async ({
  page,
}) => {
  await page.addInitScript(() => localStorage.setItem('kubarium.reading', '{"speed":"slow"}'));
  await page.addInitScript(noteFonts);
  const fromMenu = () => chooseEntry(page, 'share/picture');
  await page.goto(
    '/?lang=ko&theme=dark&seed=1&paused=1&view=application#template=ingress&wait=40s',
  );
  await page.evaluate(() => window.kubarium.ready);
  await page.locator('[data-id="Service/default/front"]').first().waitFor();
  const view = page.locator('#panel-application');
  await expectPicture(page, fromMenu, { of: view }, 'application');
  // A system's fonts can look so alike that the pixels do not show them missing.
  expect(await page.evaluate(() => sessionStorage.getItem('fonts'))).toMatch(
    /U\+20-7E.*U\+AC00-D7A3/i,
  );

  await page.locator('[data-id="tab/over-time"]').click();
  await page.locator('[data-id="time/outcome"]').waitFor();
  await expectPicture(
    page,
    fromMenu,
    { of: view, control: '[data-id="time/subject"]' },
    'application',
  );

  // A view that the user leaves meanwhile is not saved, so the next file is the next view's.
  await page.evaluate(holdSaving);
  await fromMenu();
  await page.locator('body[data-held]').waitFor();
  await page.locator('#tab-cluster').click();
  const next = page.waitForEvent('download');
  await page.evaluate(() => dispatchEvent(new Event('release')));
  await page.locator('[data-id="button/look-inside"]').waitFor();
  await fromMenu();
  expect((await next).suggestedFilename()).toBe('kubarium-cluster.png');

  await page.goto('/?lang=en&seed=1&paused=1&panel=controlplane');
  await page.locator('[data-id="button/scene-even"]').click();
  const scene = page.locator('.scene-cover');
  await scene.locator('.stage-picture').waitFor();
  await page.evaluate(() => window.kubarium.pause());
  await expectPicture(page, fromMenu, { of: scene, control: '.beat-bar button' }, 'even-1');
  const said = await page.evaluate(() => sessionStorage.getItem('text'));
  expect(said).toContain('A write must reach 2 of 3 members');

  await page.goto('/?lang=ko&lecture=core-concepts&step=userspace.2');
  const slide = page.locator('.lecture-stage .lecture-slide');
  await slide.locator('svg text').first().waitFor();
  await page.mouse.move(640, 700);
  const button = page.locator('.presenter-bar [data-id="button/picture"]');
  await expectPicture(
    page,
    () => button.click(),
    { of: slide, control: '.chapter-bar button' },
    'slide-84',
  );
});

test('the overview of a large application is saved as it is drawn @release', async ({ page }) => {
  await page.goto('/?lang=en&seed=1&paused=1&details=0&view=application#template=cinema&wait=60s');
  await page.evaluate(() => window.kubarium.ready);
  await expect(page.locator('.ov-card[data-form="workload"]')).toHaveCount(10);
  const fromMenu = () => chooseEntry(page, 'share/picture');
  await expectPicture(
    page,
    fromMenu,
    { of: page.locator('#panel-application'), control: '.dg-find' },
    'application',
  );
});

test('a picture is saved when its fonts cannot be fetched again @release', async ({
  page,
  guard,
}) => {
  await page.addInitScript(noteFonts);
  await page.goto('/?lang=ko&seed=1&paused=1&view=application#template=ingress&wait=40s');
  await page.evaluate(() => window.kubarium.ready);
  await page.locator('[data-id="Service/default/front"]').first().waitFor();
  await page.evaluate(() => document.fonts.ready.then(() => undefined));
  await page.route('**/*.woff2', (route) => route.abort('internetdisconnected'));
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    chooseEntry(page, 'share/picture'),
  ]);
  expect(readFileSync(await file.path()).toString('latin1', 1, 4)).toBe('PNG');
  expect(await page.evaluate(() => sessionStorage.getItem('fonts'))).toBe('');
  expect(new Set(guard.splice(0).map((error) => error.includes('DISCONNECTED')))).toEqual(
    new Set([true]),
  );
});
