import { expect } from '@playwright/test';
import { test } from '../../fixtures/test.ts';

const STEPS = '#template=service&wait=10s';
const region = (name: string) => `[data-id="region/${name}"]`;
const tab = (name: string) => `role=tab[name="${name}"][selected]`;
const details = (isOn: boolean) => `[data-id="switch/details"][aria-checked="${isOn}"]`;

/** URLs of release 1.1.0, and what they show there. */
const RELEASED: Readonly<Record<string, readonly string[]>> = {
  [`show=matrix&details=0&panel=sequence${STEPS}`]: [
    tab('Who may talk'),
    region('sequence'),
    details(false),
  ],
  [`show=Pod/default/web&panel=history${STEPS}`]: [region('pod'), region('timeline')],
  'view=traffic&tab=race&panel=terminal': [tab('Race'), region('terminal'), details(true)],
  [`view=traffic&leg=network${STEPS}`]: ['role=radio[name="Network"][checked]'],
  'view=application&panel=traffic': [tab('Cluster'), region('traffic')],
  'view=traffic&tab=load': [tab('Cluster'), region('traffic')],
  'embed=traffic': [region('cluster'), region('traffic')],
  'view=traffic#panel=access': [tab('Application'), region('access')],
  'panel=controlplane#Node/worker-1': [region('controlplane'), '.inspector:has-text("worker-1")'],
  [`panel=why${STEPS}&select=Pod/default/web`]: [region('why')],
  'lesson=first-pod&panel=lessons': [region('lessons')],
  'embed=path&tab=race&leg=name': [tab('Path'), 'role=radio[name="Name"][checked]'],
};

for (const [url, parts] of Object.entries(RELEASED)) {
  test(`?${url} opens as released`, async ({ page }) => {
    await page.goto(`/?lang=en&scenario=small&paused=1&${url}`);
    await page.evaluate(() => window.kubarium.ready);
    for (const part of parts) await expect(page.locator(part)).toBeVisible();
    await expect(page.locator('[data-id="note/link"]')).toHaveCount(0);
  });
}
