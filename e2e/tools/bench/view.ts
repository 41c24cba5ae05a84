// `kubarium view` with 3,000 Pods: `KUBARIUM_VIEWED=FILE npm run bench -- view`.
// FILE is the kubeconfig of an empty API server without controllers, which the bench fills. It needs kubectl.
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { promisify } from 'node:util';
import { CoreV1Api, KubeConfig } from '@kubernetes/client-node';
import type { Page } from '@playwright/test';
import { expect, test } from '@playwright/test';
import { figure, median } from '../../../src/tooling/bench/Figure.ts';
import { startKubarium } from '../../tests/fixtures/startKubarium.ts';
import { report, wait } from './shared.ts';

const PODS = 3000;
const NODES = 30;
const ROUNDS = 5;
/** The time for the other lists and the first diagnosis. */
const SETTLE_MS = 3000;
/** An hour in which a Pod is replaced each second, without the pauses; the heaps are read after each part. */
const CHURN = { parts: 6, pods: 600 };
const namespace = 'default';
const kubeconfig = process.env['KUBARIUM_VIEWED'] ?? '';
const VIEW = ['view', '--port', '0', '--kubeconfig', kubeconfig];
const HEAP_ON_SIGNAL = [
  '--expose-gc',
  `--import=data:text/javascript,process.on('SIGUSR2', () => { gc(); console.log(process.memoryUsage().heapUsed) })`,
];

/** The Pods of the cluster, which are numbered, each with one Event. */
class Pods {
  readonly #api: CoreV1Api;
  #oldest = 0;
  #next = 0;

  constructor() {
    const config = new KubeConfig();
    config.loadFromFile(kubeconfig);
    this.#api = config.makeApiClient(CoreV1Api);
  }

  get count(): number {
    return this.#next - this.#oldest;
  }

  async fill(): Promise<void> {
    const body = { metadata: { name: 'default' } };
    await this.#api.createNamespacedServiceAccount({ namespace, body });
    const status = { conditions: [{ type: 'Ready', status: 'True' }] };
    for (let n = 0; n < NODES; n++)
      await this.#api.createNode({ body: { metadata: { name: `node-${n}` }, status } });
    await times(PODS, () => this.add());
  }

  async add(): Promise<void> {
    const i = this.#next++;
    const [name, now] = [`web-${i}`, new Date()];
    const container = { name: 'web', image: 'nginx:1.27' };
    const spec = { nodeName: `node-${i % NODES}`, containers: [container] };
    const metadata = { name, labels: { app: 'web' } };
    const pod = await this.#api.createNamespacedPod({ namespace, body: { metadata, spec } });
    const types = ['PodScheduled', 'Initialized', 'ContainersReady', 'Ready'];
    const state = { running: { startedAt: now } };
    pod.status = {
      qosClass: 'BestEffort',
      phase: 'Running',
      conditions: types.map((type) => ({ type, status: 'True', lastTransitionTime: now })),
      containerStatuses: [{ ...container, imageID: name, ready: true, restartCount: 0, state }],
    };
    await this.#api.replaceNamespacedPodStatus({ namespace, name, body: pod });
    // It is too old to be the caption, which counts the Pods.
    const involvedObject = { kind: 'Pod', namespace, name, uid: pod.metadata!.uid! };
    const event = { metadata, involvedObject, reason: 'Started', lastTimestamp: new Date(1000) };
    await this.#api.createNamespacedEvent({ namespace, body: event });
  }

  async replaceOldest(): Promise<void> {
    const name = `web-${this.#oldest++}`;
    await this.#api.deleteNamespacedPod({ namespace, name, gracePeriodSeconds: 0 });
    await this.#api.deleteNamespacedEvent({ namespace, name });
    await this.add();
  }
}

async function times(count: number, work: () => Promise<void>): Promise<void> {
  for (let i = 0; i < count; i += 20) await Promise.all(Array.from({ length: 20 }, work));
}

async function timed(work: () => Promise<unknown>): Promise<number> {
  const start = performance.now();
  await work();
  return performance.now() - start;
}

function shows(page: Page, { count }: Pods) {
  return page.waitForFunction(
    (text) => document.querySelector('[data-id=caption]')?.textContent.includes(text),
    `${count} of ${count} Pods`,
  );
}

async function measureRound(page: Page, pods: Pods, home: string) {
  const list = ['--kubeconfig', kubeconfig, 'get', 'pods', '-A', '-o', 'json'];
  const kubectl = await timed(() => promisify(execFile)('kubectl', list, { maxBuffer: 1 << 28 }));
  const stop = new AbortController();
  const picture = await timed(async () => {
    const { url } = await startKubarium(VIEW, stop.signal, home);
    await page.goto(`${url.href}&lang=en`);
    await shows(page, pods);
    await page.locator('[data-id="Node/node-0"]').waitFor({ state: 'attached' });
  });
  await wait(SETTLE_MS);
  const change = await timed(() => Promise.all([pods.add(), shows(page, pods)]));
  stop.abort();
  await page.goto('about:blank');
  return { kubectl, picture, change, ratio: picture / kubectl };
}

async function measureChurn(page: Page, pods: Pods, home: string): Promise<void> {
  const stop = new AbortController();
  const { url, child } = await startKubarium(VIEW, stop.signal, home, HEAP_ON_SIGNAL);
  await page.goto(`${url.href}&lang=en`);
  const cdp = await page.context().newCDPSession(page);
  for (let part = 1; part <= CHURN.parts; part++) {
    await times(CHURN.pods, () => pods.replaceOldest());
    await Promise.all([pods.add(), shows(page, pods)]);
    child.kill('SIGUSR2');
    const node = Number(await once(child.stdout, 'data'));
    await cdp.send('HeapProfiler.collectGarbage');
    const { usedSize } = await cdp.send('Runtime.getHeapUsage');
    for (const [of, bytes] of Object.entries({ process: node, page: usedSize })) {
      const what = `heap of the ${of} after ${part * CHURN.pods} replaced Pods`;
      report(figure('view-memory', what, bytes / 1e6, { unit: 'MB' }));
    }
  }
  stop.abort();
}

test('view', async ({ page }, info) => {
  test.setTimeout(1_800_000);
  expect(kubeconfig, 'KUBARIUM_VIEWED').not.toBe('');
  const pods = new Pods();
  await pods.fill();
  const rounds: Awaited<ReturnType<typeof measureRound>>[] = [];
  while (rounds.length < ROUNDS) rounds.push(await measureRound(page, pods, info.outputPath()));
  for (const [id, what, unit, target] of [
    ['kubectl', 'kubectl get pods -A -o json with 3,000 Pods', 'ms', ''],
    ['picture', 'from the command to the first picture', 'ms', ''],
    ['ratio', 'the first picture over kubectl', '', '<= 3'],
    ['change', 'from a write to the screen', 'ms', '<= 1000'],
  ] as const)
    report(figure(`view-${id}`, what, median(rounds.map((r) => r[id])), { unit, target }));
  await measureChurn(page, pods, info.outputPath());
});
