import { expect } from '@playwright/test';
import { axeFor } from '../../fixtures/axeFor.ts';
import { test } from '../../fixtures/test.ts';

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
  await expect(taints.getByRole('alert')).toContainText('Use the format key=value:Effect');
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

test('a node that a Pod selects by name can be added, and removed again @release', async ({
  page,
  cluster,
}) => {
  const selector = 'nodeSelector: { kubernetes.io/hostname: k8s-node1 }';
  await page.goto(`/?lang=en&details=0&pace=10#apply=${pod(selector, 1)}`);
  await page.locator('[data-id="button/problems"]').click();
  await page.getByRole('dialog').getByRole('button', { name: 'Add the node k8s-node1' }).click();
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

test('Add node and Done submit what is typed, and Drain asks before it deletes a bare Pod @release', async ({
  page,
  cluster,
}) => {
  const selector = 'nodeSelector: { topology.kubernetes.io/zone: zone-x, team: a }';
  await page.goto(`/?lang=en&details=0&pace=10#apply=${pod(selector, 1)}`);
  await expect(cluster.pod('default/search', 'Pending')).toBeVisible();
  await page.locator('[data-id="button/add-node"]').press('Enter');
  const editor = page.locator('.node-editor');
  const field = (name: string) => editor.getByRole('textbox', { name });
  const press = (name: string) => editor.getByRole('button', { name, exact: true }).press('Enter');
  await field('New zone').fill('zone x');
  await press('Add node');
  await expect(field('New zone')).toHaveAccessibleDescription(/^Use up to 63/);
  await field('New zone').fill('zone-x');
  await press('Add node');

  await field('New label').fill('team=a');
  await field('New taint').fill('spot');
  await press('Done');
  await expect(field('New taint')).toHaveAccessibleDescription(/^Use the format key=value:Effect/);
  await field('New taint').fill('spot:PreferNoSchedule');
  await press('Done');
  await expect(editor).toBeHidden();
  await expect(cluster.pod('default/search', 'Running')).toBeVisible();

  await page.locator('[data-id="button/edit-node/worker-4"]').press('Enter');
  await expect(editor.getByRole('button', { name: 'Remove the taint spot' })).toBeVisible();
  await press('Drain');
  await expect(editor.getByRole('alert')).toContainText('no controller to recreate them: search');
  await press('Cancel');
  await expect(editor.getByRole('alert')).toBeHidden();
  await expect(editor.getByRole('switch')).not.toBeChecked();
  await press('Drain');
  await press('Drain anyway');
  await expect(page.locator('[data-id="Pod/default/search"]')).toHaveCount(0);
});
