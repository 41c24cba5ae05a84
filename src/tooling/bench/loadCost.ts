import { applyText } from '../../clients/kubectl/apply/applyText.ts';
import { bootDriver } from '../../clients/library/bootDriver.ts';
import type { Driver } from '../../clients/library/Driver.ts';
import type { Service } from '../../engine/api/core/service/fields.ts';
import { PROXY_MODES } from '../../engine/api/ProxyMode.ts';
import { SECOND } from '../../engine/sim/time.ts';
import { cpuSeconds, figure, heapMB, print } from './Figure.ts';

/** An application, as the Services that each one calls. Requests go to `web`. */
type Calls = Readonly<Record<string, readonly string[]>>;

const SMALL: Calls = { web: ['api'], api: [] };

/** A request makes 16 further calls. */
const LARGE: Calls = {
  web: ['ads', 'cart', 'catalog', 'checkout', 'currency', 'search', 'shipping'],
  checkout: ['cart', 'catalog', 'currency', 'email', 'payment', 'shipping'],
  cart: ['sessions'],
  search: ['catalog'],
  catalog: ['stock'],
  ...Object.fromEntries(
    ['ads', 'currency', 'email', 'payment', 'sessions', 'shipping', 'stock'].map((n) => [n, []]),
  ),
};

function objectsOf(name: string, calls: readonly string[]): readonly object[] {
  const labels = { app: name };
  const env = calls.map((to) => ({ name: `${to.toUpperCase()}_URL`, value: `http://${to}` }));
  const container = { name, image: `example/${name}:1.0`, ports: [{ containerPort: 80 }], env };
  const template = { metadata: { labels }, spec: { containers: [container] } };
  const type = name === 'web' ? 'LoadBalancer' : 'ClusterIP';
  return [
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name },
      spec: { replicas: 2, selector: { matchLabels: labels }, template },
    },
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name },
      spec: { type, selector: labels, ports: [{ port: 80 }] },
    },
  ];
}

/** Runs a cluster as the page does, with its keyframes, its trace and its listeners. */
function advance({ run }: Driver, seconds: number): void {
  const until = run.cluster.sim.now + seconds * SECOND;
  while (run.step(until));
  run.idleUntil(until);
}

/** Returns a cluster under load, and a function that throws if a call has failed or none was made. */
async function underLoad(calls: Calls, perSecond: number) {
  const driver = bootDriver({});
  const objects = Object.entries(calls).flatMap(([name, own]) => objectsOf(name, own));
  const text = objects.map((object) => JSON.stringify(object)).join('\n---\n');
  await applyText(text, driver, { namespace: 'default' });
  advance(driver, 60);
  const path = '/api/v1/namespaces/default/services/web';
  const { body } = await driver.request({ method: 'GET', path });
  const { ip } = (body as Service).status!.loadBalancer!.ingress![0]!;
  const counts = { answered: 0, failed: 0 };
  driver.run.cluster.fabric.listeners.push({
    reported: (_, { failure }) => void counts[failure ? 'failed' : 'answered']++,
  });
  const measure = <T>(work: () => T): T => {
    counts.answered = counts.failed = 0;
    const result = work();
    if (counts.failed > 0 || counts.answered === 0)
      throw new Error(`the load failed: ${JSON.stringify(counts)}`);
    return result;
  };
  driver.command({ do: 'load', command: ['curl', `http://${ip}`], perSecond });
  return { driver, measure };
}

const APPLICATIONS = [
  { size: 'small', calls: SMALL, perSecond: 200 },
  { size: 'large', calls: LARGE, perSecond: 20 },
];

/** Virtual seconds of a measurement, and of the warm-up before it. */
const SECONDS = 30;

/** Measures the CPU time of a user's request with all of its calls, in each proxy mode. */
export async function loadCost(id: string): Promise<void> {
  for (const { size, calls, perSecond } of APPLICATIONS) {
    const { driver, measure } = await underLoad(calls, perSecond);
    for (const mode of PROXY_MODES) {
      await driver.switchMode({ do: 'proxyMode', mode });
      advance(driver, SECONDS);
      const cpu = measure(() => cpuSeconds(() => advance(driver, SECONDS)));
      const what = `CPU time of a request to ${Object.keys(calls).length} workloads, ${perSecond} a second, ${mode}`;
      print(
        figure(`${id}-${size}-${mode}`, what, (cpu * 1e6) / SECONDS / perSecond, { unit: 'µs' }),
      );
    }
  }
}

/** Keyframes reach their budget within this time. */
const FILL_MINUTES = 20;
const SPAN_MINUTES = 10;

/** Measures whether the heap levels off at 200 requests a second. */
export async function loadMemory(id: string): Promise<void> {
  const { driver, measure } = await underLoad(SMALL, 200);
  // The connection tables are purged in bursts, so each span counts with its peak.
  const peak = (minutes: number): number => {
    const heaps = Array.from({ length: minutes }, () => {
      measure(() => advance(driver, 60));
      return heapMB();
    });
    return Math.max(...heaps);
  };
  const first = peak(FILL_MINUTES);
  const later = peak(SPAN_MINUTES);
  print(
    figure(id, `largest heap in ${FILL_MINUTES} minutes at 200 requests a second`, first, {
      unit: 'MB',
    }),
  );
  const what = `largest heap in the next ${SPAN_MINUTES} minutes, relative to that`;
  print(figure(`${id}-growth`, what, later / first, { unit: '', target: '<= 1.1' }));
}
