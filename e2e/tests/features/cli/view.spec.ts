import { execFile, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { promisify } from 'node:util';
import { CoreV1Api, KubeConfig, KubernetesObjectApi, loadAllYaml } from '@kubernetes/client-node';
import { expect } from '@playwright/test';
import { NETWORK_ERRORS, test } from '../../fixtures/guardedTest.ts';
import { MockApi } from '../../../../src/tooling/testing/MockApi.ts';
import { ClusterPanel } from '../../fixtures/ClusterPanel.ts';
import { PROGRAM, startKubarium } from '../../fixtures/startKubarium.ts';

const programs = new AbortController();
test.afterAll(() => programs.abort());

// The page loses its connection when the test stops its server.
test.use({ expectedErrors: NETWORK_ERRORS });

const namespace = 'default';
const MARKUP = '<img src=x> **bold**';

const pod = (name: string, container: object) => ({
  namespace,
  body: { metadata: { name }, spec: { containers: [{ name: 'a', ...container }] } },
});

test('kubarium view follows a cluster, also after a restart of its server', async ({
  page,
}, info) => {
  const home = info.outputPath('home');
  const serve = (port: string) =>
    startKubarium(['serve', '--port', port, '--data', `${home}/data`], programs.signal, home);
  const served = await serve('0');
  const config = new KubeConfig();
  config.loadFromFile(served.kubeconfig);
  const api = config.makeApiClient(CoreV1Api);
  const args = ['view', '--port', '0', '--kubeconfig', served.kubeconfig];
  const { url, child } = await startKubarium(args, programs.signal, home);
  const cluster = new ClusterPanel(page);

  await page.goto(`${url.href}&lang=en`);
  await expect(page.getByText('Real cluster, read-only')).toBeVisible();
  await expect(cluster.node('worker-1')).toBeVisible();
  await expect(cluster.component('kube-apiserver', 'cp-1')).toBeVisible();
  expect(page.workers().filter((w) => /\/worker-/.test(w.url()))).toEqual([]);

  const command = ['sh', '-c', `echo '${MARKUP}'; sleep 1000`];
  await api.createNamespacedPod(pod('hello', { image: 'busybox', command }));
  await cluster.pod('default/hello', 'Running').click();
  await expect(page.locator('[data-id=caption]')).toContainText(
    'A container in hello has started.',
  );
  await page.getByRole('tab', { name: 'Logs' }).click();
  await expect(page.getByRole('tabpanel')).toContainText(MARKUP);

  await api.createNamespacedPod(pod('typo', { image: 'nginx:none' }));
  await page.getByRole('button', { name: '1 problem' }).click();
  await expect(page.getByText('cannot be pulled').first()).toBeVisible();
  await expect(page.locator('.problem-command').first()).toContainText('kubectl --context');
  await page.keyboard.press('Escape');

  served.child.kill('SIGKILL');
  await once(served.child, 'exit');
  await expect(page.getByRole('alert')).toContainText('Kubarium cannot read the cluster’s state.');
  await expect(cluster.pod('default/hello')).toBeVisible();
  await serve(new URL(config.getCurrentCluster()!.server).port);
  await api.createNamespacedPod(pod('later', { image: 'nginx' }));
  await expect(cluster.pod('default/later', 'Running')).toBeVisible();
  await expect(page.locator('[data-id="real/contact"]')).toHaveText('Live');

  await page.getByRole('tab', { name: 'Application' }).click();
  await expect(page.getByText('later').first()).toBeVisible();
  await page.getByRole('tab', { name: 'Over time' }).click();
  const picture = page.getByRole('region', { name: 'Pods over time' });
  await expect(picture).toContainText('only what Kubarium has watched');
  await expect(picture.locator('[data-row=pod]')).toHaveCount(1);
  const [manual] = await Promise.all([
    page.context().waitForEvent('page'),
    page.getByRole('link', { name: 'Manual' }).click(),
  ]);
  await expect(manual).toHaveURL(`${url.origin}/docs/application.html`);
  await expect(manual).toHaveTitle(/Kubarium manual/);
  await manual.close();
  await page.locator('[data-id="button/language"]').click();
  await page.locator('[data-id="language/ko"]').click();
  await expect(page.getByText('실제 클러스터, 읽기 전용')).toBeVisible();
  const kept = await page.evaluate(async () =>
    JSON.stringify([localStorage, sessionStorage, await indexedDB.databases(), location.href]),
  );
  expect(kept).not.toMatch(/hello|typo|later|"name"/);

  await page.setViewportSize({ width: 390, height: 844 });
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
  // At 200 % zoom, both rows of the bar keep their space.
  await page.setViewportSize({ width: 683, height: 384 });
  const bar = page.locator('.real-bar');
  await expect.poll(() => bar.evaluate((e) => e.scrollHeight - e.clientHeight)).toBeLessThan(2);

  child.kill();
  await expect(page.getByRole('alert')).toContainText('kubarium view');
});

test('kubarium view draws a large application as the overview, with its named calls @release', async ({
  page,
}, info) => {
  const home = info.outputPath('home');
  const { kubeconfig } = await startKubarium(['serve', '--port', '0'], programs.signal, home);
  const config = new KubeConfig();
  config.loadFromFile(kubeconfig);
  const api = KubernetesObjectApi.makeApiClient(config);
  const cinema = new URL('../../../../src/course/scenarios/templates/cinema.yaml', import.meta.url);
  for (const object of loadAllYaml(readFileSync(cinema, 'utf8'))) await api.create(object);
  const args = ['view', '--port', '0', '--kubeconfig', kubeconfig];
  const { url } = await startKubarium(args, programs.signal, home);
  await page.goto(`${url.href}&lang=en`);
  await page.getByRole('tab', { name: 'Application' }).click();
  await expect(page.locator('.ov-card[data-form="workload"]')).toHaveCount(10);
  await page.getByRole('treeitem', { name: /^seats, .*called by booking, calls redis/ }).click();
  await expect(page.getByRole('treeitem', { name: /^Service seats/ })).toBeVisible();
});

// oxlint-disable-next-line no-empty-pattern -- Playwright requires a pattern here
test('kubarium view names a missing login plugin, and prints no deprecation warning', ({}, info) => {
  const kubeconfig = info.outputPath('config');
  writeFileSync(
    kubeconfig,
    `current-context: a
contexts: [{name: a, context: {cluster: a, user: a}}]
clusters: [{name: a, cluster: {server: 'https://127.0.0.1:1'}}]
users: [{name: a, user: {exec: {command: kubarium-no-such-plugin, installHint: Install it.}}}]`,
  );
  // With this flag, Node 20 warns about what later versions have deprecated.
  const args = ['--pending-deprecation', PROGRAM, 'view', '--problems', '--kubeconfig', kubeconfig];
  const { status, stderr } = spawnSync(process.execPath, args, { env: {}, encoding: 'utf8' });
  expect(status).toBe(2);
  expect(stderr.split('\n')).toEqual([
    'login: the plugin kubarium-no-such-plugin is not installed',
    'Install it.',
    'the cluster of the context "a" cannot be read: the login failed; the terminal says why',
    '',
  ]);
});

test('kubarium view trusts the authorities of NODE_EXTRA_CA_CERTS', async () => {
  const api = await MockApi.start();
  programs.signal.addEventListener('abort', () => api.stop());
  const env = {
    KUBECONFIG: api.write('config', api.kubeconfig({ 'certificate-authority-data': null })),
    NODE_EXTRA_CA_CERTS: api.write('root.crt', api.certificates.root.cert),
  };
  const { stdout } = await promisify(execFile)(process.execPath, [PROGRAM, 'view', '--problems'], {
    env,
  });
  expect(stdout).toBe('No problems found in any Namespace.\n');
});
