// The tests beside the components check what these pictures say. This checks what needs a browser.
import { expect } from '@playwright/test';
import { exposedApp } from '../../../../src/tooling/testing/exposedApp.ts';
import { imageExamples } from '../../../../src/tooling/testing/imageExamples.ts';
import { axeFor } from '../../fixtures/axeFor.ts';
import { test } from '../../fixtures/test.ts';

const STEPS = [
  'kubectl create deployment shop --image=nginx:1.27',
  ...imageExamples().onlyLocal,
  'kubectl exec deploy/shop -- touch /tmp/cart',
].map((line) => `do=${encodeURIComponent(line)}`);

test('the pictures of an application pass the audit, and return the focus', async ({
  page,
  terminal,
}) => {
  const byId = (id: string) => page.locator(`[data-id="${id}"]`);
  const apply = (text: string) => page.evaluate((t) => window.kubarium.apply(t), text);
  const advance = (time: string) => page.evaluate((t) => window.kubarium.advance(t), time);
  const audit = async (selector: string) =>
    expect((await (await axeFor(page, selector)).analyze()).violations).toEqual([]);
  await page.goto(
    `/?lang=en&seed=1&paused=1&view=application&show=storage&subject=Deployment/default/shop#${STEPS.join('&')}`,
  );
  await page.waitForFunction(() => window.kubarium);
  await page.evaluate(() => window.kubarium.ready);

  await test.step('where the data lives', async () => {
    const picture = page.getByRole('region', { name: 'Where the data lives' });
    await picture.getByRole('button', { name: 'the Pod is deleted' }).press('Enter');
    await expect(picture.getByRole('table')).toContainText(/would be lost.*cart/);
    await audit('.storage-view');
    await page.keyboard.press('Escape');
  });

  await test.step('where the image comes from', async () => {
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
    await page.evaluate(() => window.kubarium.kubectl('delete deployments --all'));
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
