import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { axeFor } from '../../fixtures/axeFor.ts';
import { openPlace } from '../../fixtures/places.ts';
import { test } from '../../fixtures/test.ts';

const POD = `apiVersion: v1
kind: Pod
metadata: { name: web, labels: { app: web } }
spec: { containers: [{ name: web, image: "nginx:1.27" }] }
`;
const SERVICE = `---
apiVersion: v1
kind: Service
metadata: { name: web }
spec:
  ports: [{ port: 80 }]
  selector:
    app: wbe`;

const byId = (page: Page, id: string) => page.locator(`[data-id="${id}"]`);
const hash = (page: Page) => page.evaluate(() => window.kubarium.hash());

test('a draft follows a blank file, its repair applies nothing, and an object that leaves the file gets its command', async ({
  page,
  editor,
}) => {
  const [caption, mark] = [byId(page, 'caption'), byId(page, 'draft')];
  const service = page.locator('[data-thing][data-id="Service/default/web"]').first();
  await page.goto('/?lang=en&seed=1&paused=1&pace=10');
  await page.evaluate(() => window.kubarium.ready);
  const before = await hash(page);
  await openPlace(page, 'templates');
  await page.getByRole('dialog').getByRole('button', { name: 'Write your own' }).click();
  await expect(mark).toContainText('not applied yet');
  await editor.focus();
  await page.keyboard.type('apiVersion: v1\nkind: Pod\nmetadata:\nname: web');
  await expect(caption).toHaveText('Pod web still needs containers.');

  await editor.paste(POD + SERVICE);
  await expect(editor.diagnostics).toContainText('Line 12 This would go wrong: 0 Pods match');
  await expect(service).toHaveAttribute('data-draft', 'new');
  await byId(page, 'button/changes').click();
  await expect(byId(page, 'editor/changes')).toContainText('Service web would be created');
  const axe = await axeFor(page, ':is(.map-area, .editor-notes, .caption)');
  expect((await axe.analyze()).violations).toEqual([]);
  await page.keyboard.press('Enter');
  await byId(page, 'fix/selector-matches-nothing').click();
  await expect(caption).toHaveText('Apply would create Pod web and Service web.');
  await byId(page, 'picture/now').click();
  await expect(mark).toBeHidden();
  await byId(page, 'picture/draft').click();
  await expect(mark).toBeVisible();
  await byId(page, 'tab/cluster').click();
  await byId(page, 'tab/application').click();
  await expect(mark).toBeVisible();
  expect(await hash(page)).toBe(before);

  await editor.apply.click();
  await expect(mark).toBeHidden();
  await editor.region.getByRole('button', { name: 'Let it run' }).click();
  await expect(byId(page, 'picture/draft')).toBeHidden();
  await editor.paste(POD);
  await expect(service).toHaveAttribute('data-leftover');
  await editor.diagnostics.getByRole('button', { name: 'Put it in the terminal' }).click();
  await expect(byId(page, 'region/terminal')).toContainText('kubectl delete service web');
  await expect(service).toHaveAttribute('data-leftover');
  await page.keyboard.press('Enter');
  await expect(editor.diagnostics).toHaveCount(0);
});

test('nothing runs ahead on the home page', async ({ page, editor }) => {
  await page.addInitScript(() => {
    // oxlint-disable-next-line typescript/unbound-method -- the proxy passes the worker on
    Worker.prototype.postMessage = new Proxy(Worker.prototype.postMessage, {
      apply(post, worker, given: [{ order?: { purpose?: string } }]) {
        if (given[0].order?.purpose === 'draft') performance.mark('draft');
        Reflect.apply(post, worker, given);
      },
    });
  });
  const drafts = () => page.evaluate(() => performance.getEntriesByName('draft').length);
  const text = POD.replace('image', 'imgae') + SERVICE;
  await page.goto('/?lang=en&seed=1&details=0');
  await editor.paste(text);
  await byId(page, 'button/draft').waitFor();
  expect(await drafts()).toBe(0);
  await byId(page, 'button/draft').click();
  await expect(byId(page, 'caption')).toContainText('Pod web would be rejected.');
  expect(await drafts()).toBeGreaterThan(0);

  await test.step('a phone shows the problem without scrolling', async () => {
    const pods = ['a', 'b', 'c', 'd'].map((name) => POD.replaceAll('web', name));
    await page.setViewportSize({ width: 390, height: 664 });
    await page.locator('.stacked .editor-text').click();
    await editor.paste([...pods, POD.replace('nginx', 'ngnix')].join('---\n'));
    await expect(editor.diagnostics).toContainText('ngnix');
    await page.getByRole('button', { name: 'Show the diagram' }).click();
    await expect(byId(page, 'problem/1')).toBeInViewport();
  });
});
