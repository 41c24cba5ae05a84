import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { imitateTranslator, TRANSLATORS } from '../../fixtures/imitateTranslator.ts';
import { TaskStrip } from '../../fixtures/TaskStrip.ts';
import { test } from '../../fixtures/test.ts';

// The imitation translates into capitals, so text with small letters is untranslated.
const TRANSLATED = /^[^a-z]+$/;

const byId = (page: Page, id: string) => page.locator(`[data-id="${id}"]`);

test.use({ viewport: { width: 1366, height: 641 }, reducedMotion: 'reduce' });

for (const translator of TRANSLATORS) {
  const tag = translator === 'Chrome' ? '' : ' @release';

  test(`the main uses work in a page that is translated as in ${translator}${tag}`, async ({
    page,
    editor,
    terminal,
  }) => {
    await imitateTranslator(page, translator);
    const caption = byId(page, 'caption');

    await test.step('Apply', async () => {
      await page.goto('/?lang=en&details=0&scenario=small&seed=1');
      await expect(byId(page, 'button/pace')).toHaveText(/^\s*PACE\s*:\s*STORY\s*$/);
      await byId(page, 'button/pace').click();
      await page.getByText(/A MINUTE IN 6 S/).click();
      await expect(byId(page, 'button/pace')).toHaveText(/^\s*PACE\s*:\s*FAST$/);
      await expect(byId(page, 'Node/worker-1').first()).toContainText('worker-1');
      await editor.focus();
      await byId(page, 'button/apply').click();
      await expect(editor.region.locator('.view-lines')).toContainText('apiVersion');
      await byId(page, 'offer/request').click();
      await expect(caption).toContainText('IT CAME FROM');
      await expect(page.getByRole('treeitem', { name: 'Service nginx' })).toContainText('nginx');
      await page.getByRole('tab', { name: 'Terminal' }).click();
      await terminal.enter('kubectl get services');
      await expect(terminal.region).toContainText(/nginx\s+ClusterIP/);
    });

    await test.step('Traffic', async () => {
      await page.goto('/?lang=en&details=0&scenario=small&seed=2');
      await byId(page, 'tab/traffic-view').click();
      await byId(page, 'button/add-example').click();
      for (const mode of ['iptables', 'ipvs']) {
        await byId(page, `mode/${mode}`).click();
        await expect(byId(page, `mode/${mode}`)).toContainText(/\d µs/i);
      }
      await byId(page, 'mode/equal').getByRole('button').first().click();
      await byId(page, 'button/race-all').click();
      await expect(caption).toContainText(/WITH 30\s000 SERVICES, IPTABLES TAKES/);
    });

    await test.step('a lesson', async () => {
      const strip = new TaskStrip(page);
      await page.goto('/?lang=en&lesson=first-pod&pace=10');
      await expect(strip.part('hint')).toHaveText(TRANSLATED);
      await strip.solve();
      await strip.expectPhase('done');
      await expect(caption).toContainText('PODS: 1 RUNNING.');
      await strip.press('continue');
      await expect(strip.region).toContainText('kubectl logs web');
    });

    await test.step('a lecture and its speaker window', async () => {
      await page.goto('/?lang=en&lecture=running-apps');
      const title = byId(page, 'lecture').locator('h1').first();
      await expect(title).toHaveText(TRANSLATED);
      const [notes] = await Promise.all([page.waitForEvent('popup'), page.keyboard.press('n')]);
      await imitateTranslator(notes, translator);
      for (let slide = 0; slide < 3; slide++) {
        await expect(notes.locator('.elapsed')).toHaveText(TRANSLATED);
        const step = await byId(page, 'lecture').getAttribute('data-step');
        const before = await title.textContent();
        await page.keyboard.press('PageDown');
        await expect(
          page.locator(`[data-step][aria-busy=false]:not([data-step="${step}"])`),
        ).toBeVisible();
        await expect(title).toContainText(/[A-Z]{3} [A-Z]{2}/);
        await expect(title).not.toHaveText(before!);
      }
    });
  });
}
