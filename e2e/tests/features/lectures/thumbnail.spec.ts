import { expect } from '@playwright/test';
import '../../fixtures/kubarium.ts';
import { test } from '../../fixtures/test.ts';
import { chooseEntry } from '../../fixtures/places.ts';

/** Runs in the page. Returns the shares of an image that have the colors of these variables. */
async function sharesOf(image: HTMLImageElement, variables: readonly string[]) {
  await image.decode();
  const { naturalWidth: width, naturalHeight: height } = image;
  const context = new OffscreenCanvas(width, height).getContext('2d')!;
  context.drawImage(image, 0, 0);
  const { data } = context.getImageData(0, 0, width, height);
  return variables.map((name) => {
    context.fillStyle = getComputedStyle(image).getPropertyValue(name);
    context.fillRect(0, 0, 1, 1);
    const color = [...context.getImageData(0, 0, 1, 1).data];
    let count = 0;
    for (let at = 0; at < data.length; at += 4)
      if (color.every((value, i) => Math.abs(value - data[at + i]!) < 30)) count++;
    return count / (width * height);
  });
}

test('a thumbnail has the styles and the theme of the page @release', async ({ page }) => {
  await page.goto('/?lang=en&seed=1&details=0&theme=dark');
  await page.evaluate(async () => {
    const { kubarium } = window;
    await kubarium.ready;
    await kubarium.pause();
    await kubarium.kubectl('create deployment web --image=nginx');
    await kubarium.advance('30s');
  });
  // Unless the teacher chooses the map, the slide gets the Deployment with what it owns.
  await page.locator('#tab-cluster').click();
  await chooseEntry(page, 'share/slide');
  const image = page.locator('.recorded-picture > img');
  const [ground, line] = await image.evaluate(sharesOf, ['--canvas', '--api']);
  expect(ground).toBeGreaterThan(0.5);
  expect(line).toBeGreaterThan(0.002);
});
