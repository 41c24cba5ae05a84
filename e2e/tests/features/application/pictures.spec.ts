// The tests beside the components check what these pictures say. This checks what needs a browser.
import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { exposedApp } from '../../../../src/testing/exposedApp.ts';
import { imageExamples } from '../../../../src/testing/imageExamples.ts';
import { axeFor } from '../../fixtures/axeFor.ts';
import { test } from '../../fixtures/test.ts';

const SHOP = readFileSync(
  new URL('../../../../src/scenarios/templates/shop.yaml', import.meta.url),
  'utf8',
);

test('the pictures of an application pass the audit, and return the focus', async ({
  page,
  terminal,
}) => {
  const byId = (id: string) => page.locator(`[data-id="${id}"]`);
  const kubectl = (line: string) => page.evaluate((l) => window.kubarium.kubectl(l), line);
  const apply = (text: string) => page.evaluate((t) => window.kubarium.apply(t), text);
  const advance = (time: string) => page.evaluate((t) => window.kubarium.advance(t), time);
  const audit = async (selector: string) =>
    expect((await (await axeFor(page, selector)).analyze()).violations).toEqual([]);
  await page.goto(
    '/?lang=en&seed=1&paused=1&view=application&show=storage&subject=Deployment/default/shop',
  );
  await page.waitForFunction(() => window.kubarium);
  await page.evaluate(() => window.kubarium.ready);

  await test.step('where the data lives', async () => {
    await kubectl('create deployment shop --image=nginx:1.27');
    await advance('20s');
    await kubectl('exec deploy/shop -- touch /tmp/cart');
    const picture = page.getByRole('region', { name: 'Where the data lives' });
    await picture.getByRole('button', { name: 'the Pod is deleted' }).press('Enter');
    await expect(picture.getByRole('table')).toContainText(/would be lost.*cart/);
    await audit('.storage-view');
    await page.keyboard.press('Escape');
    await kubectl('delete deployment shop');
  });

  await test.step('a rollout under load', async () => {
    await kubectl('minikube addons enable ingress');
    await advance('1s');
    await apply(SHOP);
    await advance('60s');
    await byId('browser/address').fill('books.example.com/books/');
    await byId('browser/load').click();
    await expect(byId('browser/load')).toHaveText('Stop');
    await page.evaluate(() => window.kubarium.pause());
    await advance('11s');
    await kubectl('set image -n bookshop deploy/web nginx=nginx:1.277');
    await advance('2s');
    const panel = page.getByRole('region', { name: 'Rollout of web' });
    await expect(panel).toContainText('at most 3 Pods');
    await audit('.application-body');
    await byId('browser/load').click();
    await kubectl('delete namespace bookshop');
  });

  await test.step('where the image comes from', async () => {
    for (const line of imageExamples().onlyLocal) await kubectl(`help >/dev/null; ${line}`);
    const picture = page.getByRole('region', { name: 'Where the image comes from' });
    await page.locator('[data-id="picture/image-not-found"]:visible').click();
    await expect(picture.getByRole('list')).toContainText('The image is only here');
    await audit('.origin');
    const behavior = picture.getByRole('button', { name: 'App behavior' });
    await behavior.press('Enter');
    await expect(page.getByRole('dialog')).toContainText('team/hello:v1');
    await page.keyboard.press('Escape');
    await expect(behavior).toBeFocused();
    await page.keyboard.press('Escape');
    await expect(picture).toBeHidden();
    await kubectl('delete deployments --all');
  });

  await test.step('who can reach a Service', async () => {
    await apply(exposedApp({ spec: { type: 'NodePort' } }));
    await advance('30s');
    await byId('tab/terminal').click();
    await terminal.enter('curl web');
    await byId('terminal/service').click();
    await byId('service/add/forward').click();
    await expect(byId('service/stop-forward')).toBeVisible();
    await apply(exposedApp({ spec: { type: 'NodePort' }, port: { targetPort: 3000 } }));
    await advance('2s');
    await expect(byId('service/callout')).toContainText('nginx listens on 8080');
    await audit('[data-id="region/service"]');
  });
});
