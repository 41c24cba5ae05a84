import { expect } from '@playwright/test';
import { ownApp } from '../../../../src/tooling/testing/ownApp.ts';
import { test } from '../../fixtures/test.ts';

const POD = `apiVersion: v1
kind: Pod
metadata:
  name: shop
spec:
  containers:
    - name: app
      image: acme/shop:1
    - name: web
      image: ngnix:1.27
      ports: [{ containerPort: 8080 }]
`;

test('a stand-in is explained and described in the editor and the inspector', async ({
  page,
  editor,
  cluster,
}) => {
  await page.goto('/?lang=en&seed=1&pace=10');
  await editor.paste(POD.replace('kind: Pod', 'kind: pod').replace('rPort', 'rport'));
  await editor.region.getByRole('button', { name: 'Use Pod' }).click();
  await editor.region.getByRole('button', { name: 'Use containerPort' }).click();
  await editor.region.getByRole('button', { name: 'Use nginx:1.27' }).click();
  await expect(editor.region).toContainText('image: nginx:1.27');
  await editor.region.getByText('A stand-in replaces your image shop').click();
  await editor.region.getByRole('button', { name: 'Describe what it does' }).click();
  const ports = page.getByLabel('Listens on ports');
  const form = page.getByRole('dialog', { name: 'What does acme/shop:1 do?' });
  await form.getByText('Ports, calls, timing, and more').click();
  await ports.fill('70000');
  await ports.press('Enter');
  await expect(form.getByRole('alert')).toContainText('1–65535');
  await ports.fill('3000');
  await ports.press('Enter');
  await editor.apply.click();
  await cluster.pod('default/shop', 'Running').click();
  const containers = page.getByRole('region', { name: 'Containers' });
  await expect(containers).toContainText('Listens on 3000');
  await expect(containers).toContainText('No process is listening on 8080');
  const describe = containers.getByRole('button', { name: 'Describe what it does' }).first();
  await describe.click();
  await ports.fill('8080');
  await ports.press('Enter');
  await expect(containers).toContainText('Listens on 8080');

  await expect(describe).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(form.getByRole('radio', { name: 'Healthy' })).toBeFocused();
  for (const key of ['ArrowDown', 'ArrowDown', 'Tab']) await page.keyboard.press(key);
  await expect(form).toContainText('Saving restarts one container');
  await page.keyboard.press('Enter');
  await expect(containers).toContainText('CrashLoopBackOff');
  await page.keyboard.press('ControlOrMeta+z');
  await expect(containers).toContainText('Listens on 8080');
  await expect(containers).not.toContainText('exit=1');
  await page.evaluate(() => window.kubarium.keep());
  await page.reload();
  const listed = await page.evaluate(async () => {
    await window.kubarium.ready;
    return window.kubarium.kubectl('image ls');
  });
  expect(listed.stdout).toMatch(/acme\/shop:1 +listen=8080\n$/);
});

const POSTGRES = { image: 'postgres:16', port: 5432, env: { POSTGRES_PASSWORD: 'a' } };
const APPLICATION = `apiVersion: v1
kind: ConfigMap
metadata:
  name: api-config
data:
  DB_HOST: postgres
  MAIL_HOST: mail
---
${ownApp({
  api: {
    image: 'python:3.12',
    more: { command: ['python', 'app.py'], envFrom: [{ configMapRef: { name: 'api-config' } }] },
  },
  db: POSTGRES,
})}`;

test('own code calls a wrong host, and the button of its problem mends the ConfigMap @release', async ({
  page,
  editor,
}) => {
  await page.goto('/?lang=en&seed=1&pace=10&details=0&view=application');
  await editor.paste(APPLICATION);
  await editor.region.getByText('A stand-in replaces your code in api').click();
  await expect(editor.region).toContainText('Kubarium cannot run python code');
  await editor.apply.click();
  const wire = (to: string) =>
    page.locator(`[data-wire="Deployment/default/api>Service/default/${to}"]`);
  await expect(wire('postgres')).toHaveAttribute('data-tone', 'red');
  await expect(wire('mail')).toHaveAttribute('data-look', 'off');
  await page
    .locator('.application')
    .getByRole('button', { name: 'Use db and restart api' })
    .click();
  await expect(editor.region).toContainText('DB_HOST: db');
  await expect(wire('db')).toHaveAttribute('data-look', 'dotted');
  await expect(page.getByRole('region', { name: /Rollout.*api/ })).toContainText('done');
  expect(await page.evaluate(() => window.kubarium.problems())).toEqual([]);
});

test('PostgreSQL 18 names its old volume path, and the button fixes it @release', async ({
  page,
  editor,
}) => {
  await page.goto('/?lang=en&seed=1&pace=10&details=0&view=application');
  await editor.paste(`apiVersion: apps/v1
kind: Deployment
metadata: { name: db }
spec:
  selector: { matchLabels: { app: db } }
  template:
    metadata: { labels: { app: db } }
    spec:
      volumes: [{ name: data, emptyDir: {} }]
      containers:
        - name: db
          image: postgres
          env: [{ name: POSTGRES_PASSWORD, value: a }]
          volumeMounts:
            - name: data
              mountPath: /var/lib/postgresql/data
`);
  await editor.apply.click();
  const application = page.locator('.application');
  await expect(application).toContainText('PostgreSQL 18 and later reject the old volume path');
  await application.getByRole('button', { name: 'Change the path' }).click();
  await expect(editor.region).not.toContainText('postgresql/data');
  await expect(page.getByRole('region', { name: /Rollout.*db/ })).toContainText('done');
  expect(await page.evaluate(() => window.kubarium.problems())).toEqual([]);
});
