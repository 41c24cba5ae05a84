import { readFileSync } from 'node:fs';
import { deflateRawSync } from 'node:zlib';
import type { FrameLocator, Locator, Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { stringify } from 'yaml';
import { test } from '../../fixtures/guardedTest.ts';
import { StaticHost } from '../../fixtures/StaticHost.ts';

test.use({ reducedMotion: 'reduce', serviceWorkers: 'block' });

type Scope = Page | FrameLocator | Locator;

const OWN = readFileSync(
  new URL('../../../../src/course/scenarios/experiments/deploy.yaml', import.meta.url),
  'utf8',
)
  .replace('id: deploy', 'id: mine')
  .replace('Why do requests fail', 'What do my students see');

const compress = (text: string): string => `1.${deflateRawSync(text).toString('base64url')}`;
const byId = (scope: Scope, id: string) => scope.locator(`[data-id="${id}"]`);
const drawn = (scope: Scope) => scope.locator('.experiment[aria-busy=false]').waitFor();
const sleep = (scope: Scope, seconds: number) => byId(scope, `control/sleep/${seconds}`);

test("a teacher's embedded experiment starts when it is seen, and sets its height", async ({
  page,
  baseURL,
}) => {
  const blog = new StaticHost();
  blog.read =
    () => `<!doctype html><script src="${baseURL}embed.js"></script><p style="height: 110vh"></p>
    <kubarium-cluster lang="en" experiment="${compress(OWN)}"></kubarium-cluster>`;
  await page.goto(await blog.start()).finally(() => blog.stop());
  const embed = page.frameLocator('iframe');
  await byId(embed, 'button/start').waitFor({ state: 'attached' });
  expect(page.workers()).toEqual([]);
  await page.locator('iframe').scrollIntoViewIfNeeded();
  await drawn(embed);
  await expect(embed.getByRole('heading').first()).toContainText('What do my students see');
  // Keys do not depend on where the control is while the frame resizes.
  await sleep(embed, 5).getByRole('radio').press('Space');
  await expect(byId(embed, 'link/open')).toHaveAttribute('href', /sleep%3A5.*#experiment=1\./);
  await drawn(embed);
  await expect
    .poll(() => embed.locator('main').evaluate((main) => Math.abs(main.scrollHeight - innerHeight)))
    .toBeLessThan(2);
});

test('the manual embeds an experiment @release', async ({ page }) => {
  await page.goto('/docs/experiments.ko.html');
  await drawn(page.frameLocator('iframe'));
  await expect(page.frameLocator('iframe').getByRole('heading').first()).toContainText('배포');
});

test("an experiment's controls share the keyboard with the clicker, and it is in the handout @release", async ({
  page,
}) => {
  const steps = [
    { id: 'a', kind: 'experiment', text: 'Built in', experiment: 'deploy' },
    { id: 'b', kind: 'experiment', text: 'Own', experiment: 'mine', values: { sleep: 1 } },
  ];
  const lecture = {
    id: 'talk',
    title: 'Talk',
    chapters: [{ title: 'One', steps }],
    files: { mine: OWN },
  };
  await page.goto(`/?lang=en#lecture=${compress(stringify(lecture))}`);
  const slide = byId(page, 'lecture');
  await drawn(slide);
  await sleep(slide, 5).click();
  await expect(sleep(slide, 5).getByRole('radio')).toBeChecked();
  await page.keyboard.press('ArrowRight');
  await expect(slide).toHaveAttribute('data-step', 'b.1');

  await byId(slide, 'experiment/action').press('Shift+Tab');
  await expect(sleep(slide, 1).getByRole('radio')).toBeFocused();
  await page.keyboard.press('ArrowRight');
  await expect(sleep(slide, 5).getByRole('radio')).toBeChecked();
  await page.keyboard.press('PageUp');
  await expect(slide).toHaveAttribute('data-step', 'a.1');

  await page.keyboard.press('p');
  const printed = page.locator('.handout .experiment[aria-busy=false]');
  await printed.nth(1).waitFor();
  await expect(printed).toContainText([/\d+ failed/, /After/]);
});

test('a slide draws both runs of a large picture, enlarges one, and prints both @release', async ({
  page,
}) => {
  const steps = [{ id: 'a', kind: 'experiment', text: 'Types', experiment: 'service-types' }];
  const lecture = { id: 'talk', title: 'Talk', chapters: [{ title: 'One', steps }] };
  await page.goto(`/?lang=en#lecture=${compress(stringify(lecture))}`);
  const slide = byId(page, 'lecture');
  const pictures = slide.locator('.expose-picture');
  await drawn(slide);
  await expect(pictures).toHaveCount(2);
  for (const picture of await pictures.all()) await expect(picture).toBeInViewport({ ratio: 0.99 });

  await slide.getByRole('button', { name: 'Enlarge Before' }).click();
  // The toolbar appears whenever the pointer moves, so it must stay clear of the controls.
  const tool = (await byId(page, 'lecture/leave').boundingBox())!;
  expect(tool.y + tool.height).toBeLessThan((await slide.locator('.experiment').boundingBox())!.y);
  await expect(pictures).toHaveText([/no nodePort/]);
  await slide.getByRole('button', { name: 'Show both runs' }).click();
  await expect(pictures).toHaveCount(2);

  await page.keyboard.press('p');
  await page.locator('.handout .expose-picture').nth(1).waitFor();
  await expect(page.locator('.handout .run-enlarge')).toHaveCount(0);
});
