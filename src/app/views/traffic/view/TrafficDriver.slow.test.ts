import { describe, expect, it } from 'vitest';
import SHOP from '../../../../course/scenarios/templates/shop.yaml?raw';
import { outsideIP } from '../../../../engine/operations/outsideHosts.ts';
import type { RequestPath } from '../../../../protocol/requestPath.ts';
import { HostPage, PODS } from '../../../../tooling/testing/HostPage.ts';
import { LessonWorld } from '../../../../tooling/testing/LessonWorld.ts';
import { MODE_TOUR } from '../../../../tooling/testing/PathWorld.ts';
import { templateText } from '../../../base/stores/templateText.ts';
import type { AddingCase } from './cases.ts';
import { checkMode, repeatOf, TrafficDriver } from './TrafficDriver.ts';

const JSON_BODY = { 'content-type': 'application/json' };
const SERVICES = '/api/v1/namespaces/default/services';

function driverOn(page: HostPage): TrafficDriver {
  return new TrafficDriver({
    order: async (order) => page.order(order),
    request: (r) => Promise.resolve(page.call(r.method, r.path, r.body, { ...r.headers })),
  });
}

async function withExample(scenario?: string) {
  const page = new HostPage(scenario);
  const driver = driverOn(page);
  await driver.addExample();
  return { page, driver };
}

/** Returns the objects of the namespace `default`, each with its resourceVersion. */
function stored(page: HostPage): readonly string[] {
  const kinds = ['Service', 'Deployment', 'ReplicaSet', 'Pod', 'NetworkPolicy', 'EndpointSlice'];
  return page
    .order({ ask: 'inventory', kinds })
    .objects.filter((o) => o.metadata?.namespace === 'default')
    .map((o) => `${o.kind}/${o.metadata?.namespace}/${o.metadata?.name}`)
    .map((key) => `${key} ${page.order({ ask: 'object', key })?.history[0]?.resourceVersion}`);
}

const shown = async (e: TrafficDriver): Promise<RequestPath> =>
  (await e.demonstrate()).at(-1)!.path!;

const outside = (by: string, local: boolean) => ({
  ok: true,
  setting: { client: { at: 'outside' }, service: { by, local } },
});

const EXPECTED: Readonly<Record<AddingCase, object>> = {
  refuse: { outcome: 'refused', first: { end: 'refused' } },
  policy: { outcome: 'timeout', first: { end: 'ingress', policies: ['web-policy'] } },
  affinity: { ok: true, sticky: true },
  empty: { outcome: 'refused', setting: { backends: [] } },
  headless: { ok: true, setting: { service: { by: 'Headless' } } },
  many: { ok: true, setting: { backends: { length: 40 } } },
  nodeport: outside('NodePort', false),
  'nodeport-local': outside('NodePort', true),
  balancer: outside('LoadBalancer', false),
  'balancer-local': outside('LoadBalancer', true),
};

describe('the parties', () => {
  it('are never default/kubernetes, or a Pod that would call itself', async () => {
    const page = new HostPage();
    const driver = driverOn(page);
    expect(await driver.parties()).toMatchObject({ services: [], service: '', client: '' });
    const labels = { app: 'web' };
    const containers = [{ name: 'web', image: 'nginx:1.27' }];
    page.call(
      'POST',
      PODS,
      { metadata: { name: 'client', labels }, spec: { containers } },
      JSON_BODY,
    );
    const spec = { selector: labels, ports: [{ port: 8080, targetPort: 80 }] };
    page.call('POST', SERVICES, { metadata: { name: 'web' }, spec }, JSON_BODY);
    await driver.awaitEndpoints();
    expect(await driver.parties()).toMatchObject({ service: 'default/web', clients: [] });
    await driver.addClient();
    expect(await shown(driver)).toMatchObject({
      ok: true,
      setting: { client: { name: 'client-2' } },
    });
    await driver.enter('headless');
    expect((await shown(driver)).first.sent.to).toMatch(/:80$/);
  });

  it('replace a repeated call once its Pod is gone', async () => {
    const { page, driver } = await withExample('small');
    await driver.addClient();
    driver.call = { from: { at: 'pod', name: 'default/client' }, address: 'web:80' };
    expect(await driver.send()).toMatchObject({ ok: true, client: { name: 'client' } });
    page.call('DELETE', `${PODS}/client`);
    page.order({ ask: 'advance', us: 40_000_000 });
    expect(await driver.send()).toMatchObject({ ok: true, client: { name: 'client-2' } });
  });

  it.each([
    ['default', 3],
    ['small', 1],
  ])('of the example are spread over the workers of %s', async (scenario, nodes) => {
    const { backends } = (await shown((await withExample(scenario)).driver)).setting;
    expect([backends.length, new Set(backends.map((b) => b.node.name)).size]).toEqual([3, nodes]);
  });
});

describe('a mode', () => {
  it('is in force for the next request, and only userspace retries a refusal', async () => {
    const { driver } = await withExample();
    await driver.enter('refuse');
    for (const mode of ['userspace', 'ipvs', 'nftables', 'ebpf', 'iptables'] as const) {
      await driver.setMode(mode);
      const { setting, ok, dials } = await shown(driver);
      const retries = mode === 'userspace';
      expect([setting.mode, ok, dials.length]).toEqual([mode, retries, retries ? 2 : 0]);
    }
  });

  it.each(['nodeport', 'balancer-local'] as const)('is drawn at once for %s', async (id) => {
    const { driver } = await withExample();
    await driver.enter(id);
    await shown(driver);
    for (const mode of [...MODE_TOUR, 'ebpf'] as const) {
      await driver.setMode(mode);
      expect(await shown(driver)).toMatchObject({ ok: true, setting: { mode, leftover: false } });
    }
  });

  it.each([
    ['a load balancer', templateText('shop'), ''],
    ['the add-on', SHOP, 'minikube addons enable ingress'],
  ])('gets the request that went through an Ingress at %s again', async (_, manifest, setup) => {
    const world = new LessonWorld();
    world.boot({ cluster: 'small', seed: 1 });
    world.files.write('shop.yaml', await manifest);
    await world.run(`${setup}\nkubectl apply -f shop.yaml`);
    await world.advance(35);
    const driver = new TrafficDriver({ order: world.order, request: world.transport.request });
    const url = 'http://books.example.com/books/';
    const ip = outsideIP(world.cluster, 'books.example.com');
    const command = ['curl', '--resolve', `books.example.com:80:${ip}`, url];
    const from = { at: 'outside' } as const;
    const root = await world.order({ ask: 'command', command: { do: 'traffic', from, command } });
    await world.advance(1);
    driver.call = repeatOf((await world.order({ ask: 'wholeRequests', root }))[0]!);
    for (const mode of ['userspace', 'nftables', 'ebpf', 'ipvs'] as const) {
      await driver.setMode(mode);
      expect(await driver.send()).toMatchObject({
        url,
        answer: '200 OK',
        path: { setting: { mode } },
      });
    }
    await world.advance(60);
    expect((await world.run('kubectl get nodes')).output).not.toContain('NotReady');
  });

  it('names a node that keeps its rules without kube-proxy, until that runs again', async () => {
    const { page, driver } = await withExample('small');
    const target = 'worker-1/kube-proxy';
    page.order({ ask: 'command', command: { do: 'fault', fault: { kind: 'stop', target } } });
    await driver.setMode('ipvs');
    const request = await driver.send();
    const obstacle = { reason: 'proxyDown', message: 'worker-1' };
    expect(() => checkMode('ipvs', request)).toThrow(expect.objectContaining(obstacle));
    page.order({ ask: 'command', command: { do: 'fault', fault: { kind: 'start', target } } });
    page.order({ ask: 'advance', us: 5e6 });
    expect(await shown(driver)).toMatchObject({ ok: true, setting: { mode: 'ipvs' } });
  });

  it('stays as it is without etcd, and says why', async () => {
    const { page, driver } = await withExample('small');
    const fault = { kind: 'stop', target: 'cp-1/etcd' } as const;
    page.order({ ask: 'command', command: { do: 'fault', fault } });
    await expect(driver.setMode('nftables')).rejects.toMatchObject({
      reason: 'notSwitched',
      message: expect.stringContaining('cannot update the ConfigMap kube-system/kube-proxy'),
    });
    expect((await shown(driver)).setting.mode).toBe('iptables');
  });
});

describe('a case', () => {
  it('shows its point, and leaves every object as it was', async () => {
    const { page, driver } = await withExample();
    await shown(driver);
    const before = stored(page);
    for (const [id, expected] of Object.entries(EXPECTED)) {
      await driver.enter(id as AddingCase);
      expect(await shown(driver), id).toMatchObject(expected);
      expect(stored(page), id).toEqual(expect.arrayContaining([...before]));
    }
    await driver.enter('many');
    // After a reload, only the cluster knows the case.
    await driverOn(page).leave();
    page.order({ ask: 'advance', us: 20e6 });
    expect(stored(page)).toEqual(before);
  });

  it('deletes what it has added when the cluster refuses a part of it', async () => {
    const { page, driver } = await withExample();
    const quota = { metadata: { name: 'few' }, spec: { hard: { pods: '4' } } };
    page.call('POST', '/api/v1/namespaces/default/resourcequotas', quota, JSON_BODY);
    page.order({ ask: 'advance', us: 5e6 });
    const before = stored(page);
    await expect(driver.enter('refuse')).rejects.toThrow('exceeded quota');
    expect(stored(page)).toEqual(before);
  });

  it('neither replaces nor deletes a Service of the user that has its name', async () => {
    const { page, driver } = await withExample();
    const own = { metadata: { name: 'web-empty' }, spec: { ports: [{ port: 80 }] } };
    page.call('POST', SERVICES, own, JSON_BODY);
    page.order({ ask: 'advance', us: 5e6 });
    const before = stored(page);
    await expect(driver.enter('empty')).rejects.toThrow('already exists');
    await driver.leave();
    expect(stored(page)).toEqual(before);
  });
});
