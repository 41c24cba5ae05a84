import { expect } from '@playwright/test';
import '../../fixtures/kubarium.ts';
import { test } from '../../fixtures/test.ts';

const POD = 'metadata: { name: web }\nspec: { containers: [{ name: web, image: "nginx:1.27" }] }';
const MANIFEST = `apiVersion: v1\nkind: Pod\n${POD}\n`;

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
