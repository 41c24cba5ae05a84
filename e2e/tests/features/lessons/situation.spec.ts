import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import '../../fixtures/kubarium.ts';
import { TaskStrip } from '../../fixtures/TaskStrip.ts';
import { test } from '../../fixtures/test.ts';

const byId = (page: Page, id: string) => page.locator(`[data-id="${id}"]`);

async function run(page: Page, line: string, time: string): Promise<void> {
  await page.evaluate(
    async (step) => {
      await window.kubarium.kubectl(step.line);
      await window.kubarium.advance(step.time);
    },
    { line, time },
  );
}

test('a lesson has only its own files, and the visitor’s return after a reload @release', async ({
  page,
}) => {
  const strip = new TaskStrip(page);
  const tabs = page.locator('.file-tab');
  await page.goto('/?lang=en&pace=10&details=0');
  await byId(page, 'button/lessons-page').click();
  await strip.press('first-pod');
  await strip.expectPhase('open');
  await expect(tabs).toHaveCount(1);
  await expect(tabs).not.toHaveText(/nginx|new/);
  await expect(strip.part('condition').first()).toHaveText(/^Goal: (?!.*now:)/);
  await expect(strip.part('forward')).toHaveCount(0);
  await page.evaluate(() => window.kubarium.keep());
  await page.addInitScript(() => {
    const note = () =>
      document.querySelector('.invitation') && document.body.classList.add('flashed');
    new MutationObserver(note).observe(document, { childList: true, subtree: true });
  });
  await page.reload();
  await strip.expectPhase('open');
  await expect(page.locator('body')).not.toHaveClass(/flashed/);
  await page.addInitScript(() => {
    const note = () =>
      document.querySelector('.file-tab')?.textContent?.match(/^(?!nginx)/) &&
      document.querySelector('[data-id="button/cluster"]') &&
      document.body.classList.add('flashed');
    new MutationObserver(note).observe(document, { childList: true, subtree: true });
  });
  // The plain URL does not show the lesson's files as the visitor's own.
  await page.goto('/');
  await strip.expectPhase('open');
  await expect(page.locator('body')).not.toHaveClass(/flashed/);
  await strip.press('leave');
  await expect(tabs).toHaveText(['nginx.yaml', 'ubuntu.yaml']);
});

test('an incident’s Browser shows the address of its load, also when it starts again @release', async ({
  page,
}) => {
  const strip = new TaskStrip(page);
  await page.goto('/?lang=ko&lesson=endless-spinner&pace=1');
  await expect(byId(page, 'browser/address')).toHaveValue(/\/books\/$/);
  await strip.expectPhase('open');
  await strip.press('menu');
  await strip.press('restart');
  await strip.expectPhase('open');
  await expect(byId(page, 'load-status')).toBeVisible();
  await expect(byId(page, 'browser/address')).toHaveValue(/\/books\/$/);
});

test('Application folds a finished rollout, copies a Pod’s name, presents its state and names an Undo', async ({
  page,
  context,
  terminal,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto('/?lang=en&seed=1&details=0&view=application&paused=1');
  await page.evaluate(() => window.kubarium.ready);
  await run(page, 'create deployment web --image=nginx:1.27 --replicas=2', '20s');
  await run(page, 'expose deployment web --port=80', '1s');
  await run(page, 'rollout restart deployment/web', '20s');
  await expect(byId(page, 'button/unfold-rollout')).toHaveText(/Rollout web\s*done/);
  await byId(page, 'button/unfold-rollout').click();
  await expect(byId(page, 'button/roll-back')).toBeVisible();
  await byId(page, 'button/close-rollout').click();

  await byId(page, 'button/present').click();
  await expect(byId(page, 'caption')).toContainText(/Pods/);
  await expect(page.locator('.hop-bar')).toHaveCount(0);
  await byId(page, 'button/leave').click();

  await page.locator('.dg-code[data-copies]').first().click();
  await expect(page.getByText(/^Copied: web-/)).toBeVisible();
  const name = await page.evaluate(() => navigator.clipboard.readText());
  await expect(page.locator('.inside-head h2')).toHaveText(`${name} Pod`);

  await byId(page, 'tab/terminal').click();
  await terminal.enter('echo typed');
  await byId(page, 'button/undo').click();
  await expect(byId(page, 'caption')).toContainText('Undone: changing deployments/web.');
  await expect(terminal.region).toContainText('note: the last change was undone');
  await expect(terminal.line).toBeFocused();
  await byId(page, 'tab/history').click();
  await byId(page, 'button/changes').click();
  await expect(page.getByRole('menuitem')).toHaveText([/creating services\/web/, /deployments/]);
});
