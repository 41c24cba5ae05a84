import { deflateRawSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { stringify } from 'yaml';
import { test } from '../../fixtures/guardedTest.ts';

test.use({ reducedMotion: 'reduce', serviceWorkers: 'block' });

const byId = (page: Page, id: string) => page.locator(`[data-id="${id}"]`);
const progressOf = (page: Page): Promise<unknown> =>
  page.evaluate(() => JSON.parse(localStorage.getItem('kubarium.progress.2') ?? '{}') as unknown);

test('a prediction withholds the answer until a guess, and records that guess', async ({
  page,
}) => {
  await page.goto('/?lang=en&experiment=deploy&predict=1');
  const experiment = page.locator('.experiment[aria-busy=false]');
  await experiment.locator('.time-runs-picture').waitFor();
  await expect(byId(page, 'run/before')).toContainText('Run 1');
  await expect(byId(page, 'experiment/prediction')).toContainText(/Run 2.*from the start/);
  const givenAway = /SIGQUIT|preStop|Goal|does not help|Open the close-up|run\/after|type="radio"/;
  expect(await experiment.innerHTML()).not.toMatch(givenAway);
  await byId(page, 'experiment/table').click();
  expect(await experiment.innerHTML()).not.toMatch(/so nothing responds|run\/after/);

  await byId(page, 'guess/option/none').press('Enter');
  await expect(byId(page, 'guess/result')).toHaveText('You predicted: None Result: About as many');
  await expect(byId(page, 'guess/result')).toBeFocused();
  await expect(byId(page, 'experiment/caption')).toContainText('does not help');
  await expect(page).toHaveURL(/experiment=deploy&values=grace:120$/);
  await expect
    .poll(() => progressOf(page))
    .toMatchObject({
      seen: ['experiment/deploy'],
      guesses: { 'experiment/deploy': { chosen: 'none', result: 'same' } },
    });
  await page.reload();
  await expect(byId(page, 'guess/result')).toContainText('You predicted: None');
  await byId(page, 'control/sleep/5').click();
  await expect(byId(page, 'guess/result')).toHaveCount(0);
});

test('a phone shows the explanation of a guess before the controls @release', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('/?lang=en&experiment=volumes&predict=1');
  await page.locator('.experiment[aria-busy=false] .experiment-run svg').first().waitFor();
  await expect(page.locator('.guess-options')).toBeInViewport({ ratio: 1 });
  await byId(page, 'guess/skip').click();
  await page.locator('.experiment[data-checked=true] .guess-result').waitFor();
  await expect(byId(page, 'run/after/outcome')).toBeInViewport({ ratio: 1 });
  await expect(byId(page, 'experiment/caption')).toBeInViewport({ ratio: 0.9 });
  await byId(page, 'experiment/try').click();
  await expect(byId(page, 'experiment/action')).toBeInViewport();
});

test('only a change of the user is praised for meeting the goal @release', async ({ page }) => {
  await page.goto('/?lang=en&experiment=configmap&predict=1');
  await byId(page, 'guess/option/never').click();
  await byId(page, 'run/after/outcome').waitFor();
  await expect(page.getByText('Goal met')).toHaveCount(0);
  await byId(page, 'control/next/restart').click();
  await expect(page.getByText('Goal met')).toBeVisible();
});

function voteFragment(experiment = 'controllers'): string {
  const steps = [
    { id: 'vote', kind: 'experiment', text: 'Vote', experiment, predict: true },
    { id: 'end', kind: 'title', text: 'The end' },
  ];
  const source = stringify({ id: 'votes', title: 'Votes', chapters: [{ title: 'One', steps }] });
  return `#lecture=1.${deflateRawSync(source).toString('base64url')}`;
}

test('a vote is revealed by a key or a click, and records nothing @release', async ({ page }) => {
  await page.goto(`/?lang=en${voteFragment()}`);
  await byId(page, 'run/before/outcome').waitFor();
  await page.keyboard.press('ArrowRight');
  await expect(byId(page, 'guess/result')).toHaveText('Result: It restarts in the same Pod');
  await page.keyboard.press('ArrowLeft');
  await byId(page, 'guess/option/stopped').click();
  await expect(byId(page, 'guess/result')).toContainText('You predicted: It stays stopped');
  await page.keyboard.press('ArrowRight');
  await expect(page.getByRole('heading', { name: 'The end' })).toBeVisible();
  expect(JSON.stringify(await progressOf(page))).not.toContain('experiment/');
});

test('a live demo continues the run that a vote shows @release', async ({ page }) => {
  const liveClaim = async (): Promise<string> => {
    await page.keyboard.press('Escape');
    await page.getByRole('textbox', { name: 'Command line' }).waitFor();
    return (await page.evaluate(() => window.kubarium.kubectl('get pvc'))).stdout;
  };
  await page.goto(`/?lang=en${voteFragment('pending-claim')}`);
  await page.getByRole('heading', { name: 'Vote' }).waitFor();
  expect(await liveClaim()).toContain('Pending');
  await byId(page, 'lecture/return').click();
  await byId(page, 'guess/skip').click();
  expect(await liveClaim()).toContain('Bound');
});

test('a vote pauses an article, and is recorded @release', async ({ page }) => {
  await page.goto(`/?lang=en&read=1${voteFragment()}`);
  await byId(page, 'run/before/outcome').waitFor();
  const end = page.getByRole('heading', { name: 'The end' });
  await expect(end).toHaveCount(0);
  await byId(page, 'guess/option/stopped').click();
  await expect(byId(page, 'guess/result')).toContainText('Result: It restarts in the same Pod');
  await expect(end).toBeVisible();
  await expect
    .poll(async () => JSON.stringify(await progressOf(page)))
    .toContain('.vote":{"chosen":"stopped","result":');
});
