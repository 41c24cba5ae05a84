import { expect } from '@playwright/test';
import '../../fixtures/kubarium.ts';
import { test } from '../../fixtures/test.ts';
import { openPlace } from '../../fixtures/places.ts';

const POD = 'metadata: { name: web }\nspec: { containers: [{ name: web, image: "nginx:1.27" }] }';
const MANIFEST = `apiVersion: v1\nkind: Pod\n${POD}\n`;

test('a profile is a cluster of its own, a namespace a part of one', async ({ page }) => {
  const run = (line: string) => page.evaluate((l) => window.kubarium.kubectl(l), line);
  await page.goto('/?lang=ko&seed=7&paused=1');
  await page.evaluate(() => window.kubarium.ready);
  await run('create namespace shop');
  const place = page.getByRole('button', { name: '내 클러스터' });
  await openPlace(page, 'profile');
  const dialog = page.getByRole('dialog', { name: '프로필, 클러스터, 네임스페이스' });
  await expect(dialog.getByRole('radio')).toHaveCount(5);
  await dialog.getByRole('radio', { name: 'shop' }).check();
  await page.keyboard.press('Escape');
  await expect(place).toHaveAccessibleName('내 클러스터 › shop');
  await page.evaluate((yaml) => window.kubarium.apply(yaml), MANIFEST);
  expect((await run('get pods -o name')).stdout).toBe('pod/web\n');
  expect((await run('get pods -n default -o name')).stdout).toBe('');
  const hash = await page.evaluate(() => window.kubarium.hash());

  await openPlace(page, 'profile');
  await dialog.getByRole('textbox', { name: '이름' }).fill('dev');
  await dialog.getByRole('button', { name: '만들기' }).click();
  await expect(place).toHaveAccessibleName('내 클러스터 › dev');
  await expect(page.locator('[data-id="Node/worker-1"]')).toBeVisible();
  await expect(page.locator('[data-id="Node/worker-2"]')).toHaveCount(0);
  expect((await run('get pods -A -o name')).stdout).not.toContain('pod/web\n');
  expect((await run('minikube profile list')).stdout).toMatch(/│ lab .* Paused │ 6 /);

  expect((await run('kubectl config use-context lab')).stdout).toContain('"lab"');
  expect(await page.evaluate(() => window.kubarium.hash())).toBe(hash);
  await expect(place).toHaveAccessibleName('내 클러스터 › shop');
  await openPlace(page, 'profile');
  await dialog.getByRole('button', { name: '삭제' }).click();
  await dialog.getByRole('button', { name: '완전히 삭제' }).click();
  await expect(dialog.getByRole('heading', { name: 'dev' })).toHaveCount(0);
});

test('a broken kubeconfig stops kubectl and not Apply; admin.conf mends it @release', async ({
  page,
}) => {
  const run = (line: string) => page.evaluate((l) => window.kubarium.kubectl(l), line);
  await page.goto('/?seed=7&paused=1');
  await page.evaluate(() => window.kubarium.ready);
  await run('config view >/dev/null; sed -i s/6443/6444/ ~/.kube/config');
  expect((await run('get pods')).stderr).toContain('10.0.0.10:6444 was refused');
  const { results } = await page.evaluate((yaml) => window.kubarium.apply(yaml), MANIFEST);
  expect(results).toMatchObject([{ status: 201 }]);
  await run('config view >/dev/null; scp cp-1:/etc/kubernetes/admin.conf ~/.kube/config');
  expect((await run('get pods -o name')).stdout).toBe('pod/web\n');
  expect((await run('auth whoami')).stdout).toContain('kubeadm:cluster-admins');
});
