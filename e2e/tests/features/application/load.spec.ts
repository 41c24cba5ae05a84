import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { axeFor } from '../../fixtures/axeFor.ts';
import '../../fixtures/kubarium.ts';
import { test } from '../../fixtures/test.ts';

const SHOP = readFileSync(
  new URL('../../../../src/course/scenarios/templates/shop.yaml', import.meta.url),
  'utf8',
);

test('a load spreads over the Pods, goes on through a rollout, and stops from any view', async ({
  page,
}) => {
  const byId = (id: string) => page.locator(`[data-id="${id}"]`);
  const after = (line: string, time: string) =>
    page.evaluate(
      async (step) => {
        await window.kubarium.pause();
        if (step.line !== '') await window.kubarium.kubectl(step.line);
        await window.kubarium.advance(step.time);
      },
      { line, time },
    );
  await page.goto('/?lang=en&seed=1&details=0&view=application');
  await page.evaluate(() => window.kubarium.ready);
  await after('minikube addons enable ingress', '1s');
  await page.evaluate((text) => window.kubarium.apply(text), SHOP);
  await after('', '60s');

  await byId('browser/address').fill('books.example.com/books/');
  await byId('users/send').click();
  await expect(byId('users/rate')).toHaveText('20 requests/s');
  await after('', '11s');
  await byId('users/totals').click();
  await expect(page.getByRole('region', { name: 'What the browser received' })).toHaveText(
    /received200\d+ requestsmedian/,
  );
  await page.keyboard.press('Escape');
  await expect(byId('users/headline')).toContainText('100% succeed');
  await expect(byId('stream')).toHaveAttribute('data-motion', 'still');
  await expect(page.locator('[data-id^="Pod/bookshop/web-"] .load-share')).toHaveText([/50/, /50/]);
  await expect(byId('caption')).toContainText('Service catalog spreads 20 calls per second over 2');

  await after('set image -n bookshop deploy/web nginx=nginx:1.277', '2s');
  const panel = page.getByRole('region', { name: 'Rollout of web' });
  await expect(panel.getByRole('row', { name: /Old ReplicaSet.*receives traffic/ })).toHaveCount(2);
  await expect(panel.getByRole('row', { name: /New ReplicaSet.*no traffic/ })).toHaveCount(1);
  await byId('button/close-rollout').click();
  await expect(byId('rollout-bar/Deployment/bookshop/web')).toContainText('2 old · 0 new · 1');
  await byId('button/unfold-rollout').click();
  await expect(panel).toContainText('at most 3 Pods');
  expect((await (await axeFor(page, '.users-live')).analyze()).violations).toEqual([]);
  const axe = await axeFor(page, '.application-body');
  expect((await axe.analyze()).violations).toEqual([]);
  await byId('button/roll-back').click();
  await expect(panel).toContainText(/1\.277\s*→\s*1\.27/);

  await page.getByRole('tab', { name: 'Cluster', exact: true }).click();
  await byId('users/stop').click();
  await expect(byId('users/stop')).toBeHidden();
});
