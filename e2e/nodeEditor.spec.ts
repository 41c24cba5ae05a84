import { expect } from '@playwright/test';
import { axeFor } from './fixtures/axeFor.ts';
import { test } from './fixtures/test.ts';

const pod = (spec: string, cpu: number): string =>
  encodeURIComponent(`apiVersion: v1
kind: Pod
metadata: { name: search }
spec:
  ${spec}
  containers: [{ name: c, image: nginx, resources: { requests: { cpu: ${cpu} } } }]`);

test('the node editor makes a Pending Pod fit, refuses a bad taint, and undoes a resize', async ({
  page,
  cluster,
}) => {
  await page.goto(
    `/?lang=en&details=0&pace=10&nodes=cpu=2;name=big,taint=gpu:NoSchedule#apply=${pod('', 3)}`,
  );
  await expect(cluster.pod('default/search', 'Pending')).toBeVisible();
  const pencil = page.locator('[data-id="button/edit-node/big"]');
  await pencil.press('Enter');
  const dialog = page.getByRole('dialog', { name: 'Edit big' });
  const taints = dialog.getByRole('group', { name: 'Taints' });
  await expect(taints).toContainText('search would fit');
  expect((await (await axeFor(page, '.node-editor')).analyze()).violations).toEqual([]);
  const remove = taints.getByRole('button', { name: 'Remove the taint gpu:NoSchedule' }).last();
  await expect(remove).toHaveAccessibleDescription('kubectl taint node big gpu:NoSchedule-');
  await remove.press('Enter');
  await expect(cluster.pod('default/search', 'Running')).toBeVisible();

  await taints.getByRole('textbox').fill('a b');
  await page.keyboard.press('Enter');
  await expect(taints.getByRole('alert')).toContainText('Write key=value:Effect');
  await expect(taints.getByRole('textbox')).toHaveValue('a b');

  await dialog.getByRole('button', { name: 'Resize to 2 CPU' }).click();
  await expect(cluster.pod('default/search', 'OutOfcpu')).toBeVisible();
  await dialog.getByRole('button', { name: 'Undo' }).click();
  await expect(
    dialog.getByRole('button', { name: 'Resize to 4 CPU', pressed: true }),
  ).toBeVisible();
  await expect(cluster.pod('default/search', 'Running')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(pencil).toBeFocused();
});

test('a node that a Pod selects by name can be added, and removed again', async ({
  page,
  cluster,
}) => {
  const selector = 'nodeSelector: { kubernetes.io/hostname: k8s-node1 }';
  await page.goto(`/?lang=en&details=0&pace=10#apply=${pod(selector, 1)}`);
  await page.locator('[data-id="button/problems"]').click();
  await page.getByRole('button', { name: 'Add the node k8s-node1' }).first().click();
  const name = page
    .getByRole('dialog', { name: 'Add a node' })
    .getByRole('textbox', { name: 'Name' });
  await expect(name).toHaveValue('k8s-node1');
  await name.fill('worker-1');
  await name.press('Enter');
  await expect(name).toHaveAccessibleDescription(/Choose another one/);
  await name.fill('k8s-node1');
  await name.press('Enter');
  await expect(cluster.pod('default/search', 'Running')).toBeVisible();
  const dialog = page.getByRole('dialog', { name: 'Edit k8s-node1' });
  await dialog.getByRole('button', { name: 'Remove node' }).click();
  await expect(cluster.node('k8s-node1')).toBeHidden();
  await expect(dialog).toBeHidden();
});
