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
  await byId('browser/load').click();
  await expect(byId('browser/load')).toHaveText('Stop');
  await after('', '11s');
  await expect(page.getByRole('region', { name: 'What the browser received' })).toHaveText(
    /received200\d+ requestsmedian/,
  );
  await expect(byId('load-meter')).toContainText('20 requests/s');
  await expect(byId('load-status')).toHaveText(/100% 2xx/);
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
  const axe = await axeFor(page, '.application-body');
  expect((await axe.analyze()).violations).toEqual([]);
  await byId('button/roll-back').click();
  await expect(panel).toContainText(/1\.277\s*→\s*1\.27/);

  await page.getByRole('tab', { name: 'Cluster', exact: true }).click();
  await byId('button/stop-load').click();
  await expect(byId('button/stop-load')).toBeHidden();
});
