import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { CoreV1Api, KubeConfig } from '@kubernetes/client-node';
import { expect } from '@playwright/test';
import { NETWORK_ERRORS, test } from '../../fixtures/guardedTest.ts';
import { ClusterPanel } from '../../fixtures/ClusterPanel.ts';
import '../../fixtures/kubarium.ts';
import { startKubarium } from '../../fixtures/startKubarium.ts';

const namespace = 'default';

async function serve(home: string, signal: AbortSignal, flags: readonly string[] = []) {
  const args = ['serve', '--port', '0', '--data', `${home}/data`, ...flags];
  const { child, url, kubeconfig } = await startKubarium(args, signal, home);
  const config = new KubeConfig();
  config.loadFromFile(kubeconfig);
  return { child, url, api: config.makeApiClient(CoreV1Api) };
}

const servers = new AbortController();
test.afterAll(() => servers.abort());

// The page loses its connection when the test stops its server.
test.use({ expectedErrors: NETWORK_ERRORS });

test('the page and a real client share a served cluster, also after kill -9', async ({
  page,
}, info) => {
  const home = info.outputPath('home');
  const cluster = new ClusterPanel(page);
  const folder = info.outputPath('manifests');
  mkdirSync(`${folder}/below`, { recursive: true });
  writeFileSync(
    `${folder}/below/a.yaml`,
    '{apiVersion: v1, kind: ConfigMap, metadata: {name: below}, data: {a: b}}',
  );
  const { child, url, api } = await serve(home, servers.signal, ['--manifests', folder, '-R']);
  expect((await api.readNamespacedConfigMap({ namespace, name: 'below' })).data).toEqual({
    a: 'b',
  });
  await page.goto(`${url.href}&lang=en`);
  await expect(cluster.node('worker-1')).toBeVisible();
  expect(page.workers().filter((w) => /\/worker-/.test(w.url()))).toEqual([]);

  const body = {
    metadata: { name: 'outside' },
    spec: { containers: [{ name: 'a', image: 'nginx' }] },
  };
  await api.createNamespacedPod({ namespace, body });
  await expect(cluster.pod('default/outside', 'Running')).toBeVisible();
  await page.evaluate(() => window.kubarium.kubectl('label pod outside from=page'));
  expect(
    (await api.readNamespacedPod({ namespace, name: 'outside' })).metadata?.labels,
  ).toMatchObject({ from: 'page' });

  await page.keyboard.press('ControlOrMeta+Z');
  await expect(page.getByText('cannot rewind this cluster')).toBeVisible();

  await api.createNamespacedPod({ namespace, body: { ...body, metadata: { name: 'last' } } });
  child.kill('SIGKILL');
  await once(child, 'exit');
  await expect(page.getByText('Trying to reconnect to kubarium serve')).toBeVisible();
  const again = await serve(home, servers.signal);
  await page.goto(`${again.url.href}&lang=en`);
  await expect(cluster.pod('default/last', 'Running')).toBeVisible();

  await page.goto(`${again.url.origin}/docs`);
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Kubarium manual');
});
