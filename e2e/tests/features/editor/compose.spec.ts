import { expect } from '@playwright/test';
import { PASTED_APP } from '../../../../src/tooling/testing/pastedApp.ts';
import { axeFor } from '../../fixtures/axeFor.ts';
import { dropFiles } from '../../fixtures/dropFiles.ts';
import { test } from '../../fixtures/test.ts';

test.use({ idleLoads: 'monaco' });

test.beforeEach(({ page }) => page.goto('/?lang=en&seed=1&details=0'));

const COMPOSE = `services:
  web:
    image: nginx:1.27
    ports: ["8080:80"]
    volumes:
      - ./site:/usr/share/nginx/html
  db:
    image: postgres:16
    environment:
      POSTGRES_PASSWORD: \${PASSWORD:?}\${SUFFIX}
    volumes:
      - pgdata:/var/lib/postgresql/data
volumes:
  pgdata:
`;

test('a Compose file is converted beside its manifests, and Apply ends in Application', async ({
  page,
  editor,
}) => {
  await editor.paste(COMPOSE);
  const convert = editor.region.getByRole('button', { name: 'Convert' });
  await convert.click();
  await expect(page.locator('[data-id="compose/mistake"]')).toContainText(
    'Line 10 PASSWORD needs a value',
  );
  await expect(editor.apply).toHaveCount(0);

  await dropFiles(editor.region, [['.env', 'PASSWORD=dropped']]);
  await expect(editor.region.getByRole('button', { name: 'Save' })).toBeVisible();
  await editor.show('nginx.yaml');
  await page.keyboard.press('ControlOrMeta+Enter');

  const both = page.getByRole('region', { name: 'Conversion' });
  const titles = both.getByRole('heading', { level: 3 });
  await expect(both.locator('[data-line="6"]')).toContainText('A bind mount is left out');
  await both.locator('[data-line="14"]').hover();
  await expect(titles).toHaveText(['Deployment db', 'Service db', 'Claim pgdata']);
  await expect(both).toContainText('value: dropped');
  await expect(both.getByRole('status')).toHaveText(
    'db becomes a Deployment, a Service and a claim. 2 lines of the file could not be converted.',
  );
  await expect(both.locator('[data-id="compose/unset"]')).toContainText('no value: SUFFIX');
  await expect(both.locator('.compare-ties path')).toHaveCount(3);
  await page.keyboard.press('ArrowUp');
  await expect(titles).toHaveText(['Deployment web', 'Service web']);
  expect((await (await axeFor(page, '.compare')).analyze()).violations).toEqual([]);
  await page.keyboard.press('Escape');
  await expect(convert).toBeFocused();

  await page.setViewportSize({ width: 390, height: 844 });
  await convert.click();
  await both.getByRole('button', { name: 'Apply' }).click();
  await expect(page.getByRole('tab', { name: 'Application', selected: true })).toBeVisible();
  await expect(page.locator('[data-id="caption"]')).toContainText('2 Pods are ready', {
    timeout: 60_000,
  });
  await expect(page.locator('[data-id="problems/none"]')).toBeVisible();
});

test('converting again keeps a fix, and Set in .env leads to the value @release', async ({
  page,
  editor,
}) => {
  const compose = `services:
  api:
    build: .
    environment:
      DATABASE_URL: postgres://notes:\${DB_PASSWORD}@database:5432/notes
  db:
    image: postgres:16
    environment: {POSTGRES_PASSWORD: x}
`;
  const both = page.getByRole('region', { name: 'Conversion' });
  const convert = async (): Promise<void> => {
    await editor.show('compose.yaml');
    await editor.region.getByRole('button', { name: 'Convert' }).click();
  };
  await dropFiles(editor.region, [['compose.yaml', compose]]);
  await convert();
  await both.getByRole('button', { name: 'Apply' }).click();
  await page
    .locator('.problem')
    .getByRole('button', { name: 'Use db' })
    .first()
    .click({ timeout: 60_000 });
  await expect(page.getByRole('button', { name: 'Use db' })).toHaveCount(0);

  await convert();
  await both.getByRole('button', { name: 'Set in .env' }).click();
  await expect(editor.region.getByRole('textbox')).toBeFocused();
  await page.keyboard.type('pw');
  await convert();
  await expect(both).toContainText('postgres://notes:pw@db:5432/notes');
  await expect(both.locator('[data-id="compose/kept"]')).toContainText('api: env.DATABASE_URL');
  await expect(both.locator('[data-id="compose/unset"]')).toHaveCount(0);
  await both.getByRole('button', { name: 'Leave them out' }).click();
  await expect(both.getByRole('heading', { name: 'manifests-2.yaml' })).toBeVisible();
});

test('a pasted application starts on its diagram, and one press plays its steps @release', async ({
  page,
  editor,
}) => {
  await editor.paste(PASTED_APP);
  await editor.apply.click();
  const caption = page.locator('[data-id="caption"]');
  await expect(caption).toContainText('Your application is starting');
  await expect(page.getByRole('tab', { name: 'Application', selected: true })).toBeVisible();
  await expect(page.locator('[data-id="problems/none"]')).toHaveCount(0);
  await expect(caption).toContainText('market has problems', { timeout: 60_000 });
  await page.getByRole('button', { name: 'Look inside the cluster' }).click();
  await expect(page.getByRole('tab', { name: 'Cluster', selected: true })).toBeVisible();
  await expect(caption).toContainText('kubectl');
  await expect(caption).not.toContainText('kubectl');
});
