import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { test } from '../../fixtures/test.ts';

const SCALED = '#template=deployment&do=kubectl%20scale%20deploy%20web%20--replicas=5&wait=20s';

const hash = (page: Page) =>
  page.evaluate(() => window.kubarium.ready.then(() => window.kubarium.hash()));

test('a written link runs its steps once and gives the same state each time', async ({
  page,
  cluster,
}) => {
  const link = `/?lang=en&paused=1&mode=nftables&panel=rules&select=Pod/default/web${SCALED}`;
  await page.goto(link);
  await expect(page.getByRole('region', { name: 'Rules' })).toBeVisible();
  await expect(page.getByRole('region', { name: 'Inspector' })).toContainText('web-');
  await expect(page.getByRole('radio', { name: 'nftables' })).toBeChecked();
  await page.getByRole('tab', { name: 'Cluster' }).click();
  await expect(cluster.pod('default/web-.*', 'Running')).toHaveCount(5);
  await expect(page.locator('[data-id="note/link"]')).toHaveCount(0);
  expect(page.url()).toContain(`${SCALED}&select=Pod/default/web-`);
  const first = await hash(page);
  await page.evaluate(() => window.kubarium.keep());
  await page.reload();
  expect(await hash(page)).toBe(first);
  await page.goto(link.replace('lang=en', 'lang=ko'));
  expect(await hash(page)).toBe(first);
  expect(await page.evaluate(() => localStorage.getItem('kubarium.files.1'))).toBeNull();
});

test('mistakes in a link are explained and its other steps run @release', async ({
  page,
  cluster,
}) => {
  const steps =
    'apply=kind:%20[&do=kubectl+get+pod+"<b>"&do=kubectl+get+ns+-w&wait=soon&template=nginx';
  await page.goto(`/?lang=en&scenario=small&pace=10&template=deploymnt&select=Pod/x/y#${steps}`);
  await expect(page.locator('[data-id="note/link"]').getByRole('listitem')).toContainText([
    'Did you mean deployment?',
    'with a unit',
    'rejected at line',
    '"<b>" not found',
    'did not exit',
    'in the cluster has this name',
  ]);
  await expect(cluster.pod('default/nginx', 'Running')).toBeVisible();
});

test('the form builds a link that opens in the same tab', async ({ page, cluster }) => {
  await page.goto('/?panel=links');
  const form = page.getByRole('dialog');
  await form.getByRole('button', { name: 'Remove step 1' }).click();
  for (const name of ['template', 'wait', 'do'])
    await form.getByRole('button', { name: `Add a step: ${name}` }).click();
  await form.getByRole('button', { name: 'Move step 3 up' }).click();
  await form.getByLabel('do=').fill('kubectl scale deploy web --replicas=5');
  await form.getByLabel('wait=').fill('20');
  await expect(form).toContainText('with a unit');
  await form.getByLabel('wait=').fill('20s');
  const link = new URL(await form.getByLabel('Text to copy').inputValue());
  expect(link.hash).toBe(SCALED);
  await page.evaluate((fragment) => {
    history.replaceState(null, '', '/');
    location.hash = fragment;
  }, link.hash);
  await expect(cluster.pod('default/web-.*', 'Running')).toHaveCount(5);
});
