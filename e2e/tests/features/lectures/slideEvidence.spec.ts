import { expect } from '@playwright/test';
import { test } from '../../fixtures/test.ts';
import { chooseEntry } from '../../fixtures/places.ts';

test.use({ viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' });

test('a slide and its handout show the chosen output and YAML, without a hidden callout', async ({
  page,
}) => {
  const byId = (id: string) => page.locator(`[data-id="${id}"]`);
  await page.goto('/?lang=en&view=application');
  await page.evaluate(async () => {
    const { kubarium } = window;
    await kubarium.ready;
    await kubarium.pause();
    for (const line of [
      'kubectl create configmap settings --from-literal=COLOR=blue',
      'kubectl create secret generic db --from-literal=PASSWORD=one',
      'kubectl create deployment web --image=nginx:1.27',
      'kubectl set env deploy/web --from=configmap/settings',
      'kubectl set env deploy/web --from=secret/db',
      `kubectl patch secret db -p '{"stringData":{"PASSWORD":"two"}}'`,
      `kubectl patch configmap settings -p '{"data":{"COLOR":"red"}}'`,
      `kubectl exec deploy/web -- sh -c 'echo user=$(id -u); echo env=$COLOR'`,
    ]) {
      await kubarium.kubectl(line);
      await kubarium.advance('15s');
    }
  });
  await expect(page.locator('.problem-callout')).toHaveCount(2);
  await chooseEntry(page, 'share/slide');
  await page.getByRole('button', { name: /^Edit slide 1/ }).click();

  const section = byId('recording/evidence');
  await expect(byId('recording/evidence-output')).toContainText(/COLOR' \(00:\d\d:\d\d\)/);
  await section.getByRole('checkbox', { name: 'Line 1: user=0' }).uncheck();
  await section.getByRole('combobox', { name: 'Changed YAML' }).selectOption({ index: 1 });
  await expect(section.getByRole('checkbox', { name: /COLOR: red/ })).toBeChecked();
  await section.getByRole('checkbox', { name: /old value of PASSWORD/ }).uncheck();
  // A paused page comes to rest: a loop of measuring and rendering would never leave 20 frames alone.
  await page.evaluate(async () => {
    let quiet = 0;
    const observer = new MutationObserver(() => (quiet = 0));
    observer.observe(document.body, { subtree: true, childList: true, attributes: true });
    while (quiet++ < 20) await new Promise(requestAnimationFrame);
    observer.disconnect();
  });
  await page.getByRole('button', { name: 'Present from here' }).click();

  const slide = page.locator('[data-step="slide-1.1"][aria-busy="false"]');
  const cards = [/data:\s+-\s+COLOR: blue\s+\+\s+COLOR: red/, /…\s+env=blue/];
  await expect(slide.locator('[data-id^="evidence/"]')).toHaveText(cards);
  await expect(slide.locator('.problem-callout')).toHaveText([/old value of COLOR/]);
  await expect(slide.getByText('env=blue')).toBeInViewport({ ratio: 0.9 });

  await page.keyboard.press('Control+p');
  await expect(page.locator('.handout-row > pre')).toHaveText(cards);
});
