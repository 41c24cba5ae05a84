import { expect } from '@playwright/test';
import { allStylesheets, compareStyles } from '../../fixtures/compareStyles.ts';
import '../../fixtures/kubarium.ts';
import { test } from '../../fixtures/test.ts';
import { openPlace } from '../../fixtures/places.ts';

test.use({ idleLoads: 'none' });

test('the order of the stylesheets changes no computed style', async ({ page }) => {
  await page.goto(
    '/?lang=en&seed=1&paused=1&details=1&view=application&select=Pod/default/news-v1#template=gateway-canary&wait=30s',
  );
  await page.evaluate(() => window.kubarium.ready);
  const sheets = await allStylesheets(page);
  const differences = (list: string[]) => page.evaluate(compareStyles, [list, list.toReversed()]);
  const expectSame = async (state: string, shown: string): Promise<void> => {
    await page.locator(shown).first().waitFor();
    expect.soft(await differences(sheets), state).toEqual([]);
  };

  await page.locator('.inspector .conditions, .inspector .containers').first().waitFor();
  await expectSame('a Gateway and the inspector', '.dg-row');
  await page.getByRole('tab', { name: 'Cluster', exact: true }).click();
  await openPlace(page, 'lessons');
  await expectSame('lessons', '.course-cover img');
  await page.getByRole('button', { name: 'My cluster' }).click();
  await page.getByRole('tab', { name: 'Traffic', exact: true }).click();
  await expectSame('Traffic', '.traffic-stage');
  await page.setViewportSize({ width: 390, height: 844 });
  await page.locator('.narrow').getByRole('tab', { name: 'Application' }).click();
  await expectSame('a phone', '.narrow .dg-row');
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto('/?lang=en&lecture=core-concepts&step=apply');
  await expectSame('a lecture', '.slide-picture *');

  // The comparison finds a tie that is put in on purpose.
  const tie = ['1', '2'].map((order) => `@layer views { .slide-picture { order: ${order} } }`);
  expect((await differences(tie)).join()).toContain('order: 2 | 1');
});
