import { describe, expect, it } from 'vitest';
import type { RequestPath } from '../../../../protocol/requestPath.ts';
import { HostPage, PODS } from '../../../../testing/HostPage.ts';
import type { AddingCase } from './cases.ts';
import { Experiment } from './Experiment.ts';

const JSON_BODY = { 'content-type': 'application/json' };
const SERVICES = '/api/v1/namespaces/default/services';

function experimentOn(page: HostPage): Experiment {
  return new Experiment({
    order: (order) => Promise.resolve(page.order(order)),
    request: (r) => Promise.resolve(page.call(r.method, r.path, r.body, { ...r.headers })),
  });
}

async function withExample(scenario?: string) {
  const page = new HostPage(scenario);
  const experiment = experimentOn(page);
  await experiment.addExample();
  return { page, experiment };
}

/** Returns the objects of the namespace `default`, each with its resourceVersion. */
function stored(page: HostPage): readonly string[] {
  const kinds = ['Service', 'Deployment', 'ReplicaSet', 'Pod', 'NetworkPolicy', 'EndpointSlice'];
  return page
    .order({ ask: 'scene', kinds })
    .objects.filter((o) => o.metadata?.namespace === 'default')
    .map((o) => `${o.kind}/${o.metadata?.namespace}/${o.metadata?.name}`)
    .map((key) => `${key} ${page.order({ ask: 'object', key })?.history[0]?.resourceVersion}`);
}

const shown = async (e: Experiment): Promise<RequestPath> => (await e.demonstrate()).at(-1)!.path!;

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
    const experiment = experimentOn(page);
    expect(await experiment.parties()).toMatchObject({ services: [], service: '', client: '' });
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
    await experiment.awaitEndpoints();
    expect(await experiment.parties()).toMatchObject({ service: 'default/web', clients: [] });
    await experiment.addClient();
    expect(await shown(experiment)).toMatchObject({
      ok: true,
      setting: { client: { name: 'client-2' } },
    });
    await experiment.enter('headless');
    expect((await shown(experiment)).first.sent.to).toMatch(/:80$/);
  });

  it('replace a repeated call once its Pod is gone', async () => {
    const { page, experiment } = await withExample('small');
    await experiment.addClient();
    experiment.call = { from: { at: 'pod', name: 'default/client' }, address: 'web:80' };
    expect(await experiment.send()).toMatchObject({ ok: true, client: { name: 'client' } });
    page.call('DELETE', `${PODS}/client`);
    page.order({ ask: 'advance', us: 40_000_000 });
    expect(await experiment.send()).toMatchObject({ ok: true, client: { name: 'client-2' } });
  });

  it.each([
    ['default', 3],
    ['small', 1],
  ])('of the example are spread over the workers of %s', async (scenario, nodes) => {
    const { backends } = (await shown((await withExample(scenario)).experiment)).setting;
    expect([backends.length, new Set(backends.map((b) => b.node.name)).size]).toEqual([3, nodes]);
  });
});

describe('a mode', () => {
  it('is in force for the next request, and only userspace retries a refusal', async () => {
    const { experiment } = await withExample();
    await experiment.enter('refuse');
    for (const mode of ['userspace', 'ipvs', 'nftables', 'iptables'] as const) {
      await experiment.setMode(mode);
      const { setting, ok, dials } = await shown(experiment);
      const retries = mode === 'userspace';
      expect([setting.mode, ok, dials.length]).toEqual([mode, retries, retries ? 2 : 0]);
    }
  });
});

describe('a case', () => {
  it('shows its point, and leaves every object as it was', async () => {
    const { page, experiment } = await withExample();
    await shown(experiment);
    const before = stored(page);
    for (const [id, expected] of Object.entries(EXPECTED)) {
      await experiment.enter(id as AddingCase);
      expect(await shown(experiment), id).toMatchObject(expected);
      expect(stored(page), id).toEqual(expect.arrayContaining([...before]));
    }
    await experiment.enter('many');
    // After a reload, only the cluster knows the case.
    await experimentOn(page).leave();
    page.order({ ask: 'advance', us: 20e6 });
    expect(stored(page)).toEqual(before);
  });

  it('deletes what it has added when the cluster refuses a part of it', async () => {
    const { page, experiment } = await withExample();
    const quota = { metadata: { name: 'few' }, spec: { hard: { pods: '4' } } };
    page.call('POST', '/api/v1/namespaces/default/resourcequotas', quota, JSON_BODY);
    page.order({ ask: 'advance', us: 5e6 });
    const before = stored(page);
    await expect(experiment.enter('refuse')).rejects.toThrow('exceeded quota');
    expect(stored(page)).toEqual(before);
  });

  it('neither replaces nor deletes a Service of the user that has its name', async () => {
    const { page, experiment } = await withExample();
    const own = { metadata: { name: 'web-empty' }, spec: { ports: [{ port: 80 }] } };
    page.call('POST', SERVICES, own, JSON_BODY);
    page.order({ ask: 'advance', us: 5e6 });
    const before = stored(page);
    await expect(experiment.enter('empty')).rejects.toThrow('already exists');
    await experiment.leave();
    expect(stored(page)).toEqual(before);
  });
});
