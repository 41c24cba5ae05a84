import { expect, it } from 'vitest';
import { HostPage, PODS } from '../../../tooling/testing/HostPage.ts';
import { Sender } from './Sender.ts';

/** `front` calls `api`, and `db` speaks another protocol. */
function application(type = 'ClusterIP') {
  const page = new HostPage('small');
  const add = (name: string, port: number, container: object, spec = {}): void => {
    const labels = { app: name };
    page.call('POST', PODS, {
      metadata: { name, labels },
      spec: { containers: [{ name, ...container }] },
    });
    page.call('POST', '/api/v1/namespaces/default/services', {
      metadata: { name },
      spec: { selector: labels, ports: [{ port }], ...spec },
    });
  };
  add('api', 80, { image: 'nginx:1.27' });
  add('db', 6379, { image: 'redis:7' });
  add(
    'front',
    80,
    { image: 'nginx:1.27', env: [{ name: 'API_URL', value: 'http://api' }] },
    { type },
  );
  page.order({ ask: 'advance', us: 30e6 });
  const sender = new Sender({
    order: async (order) => page.order(order),
    request: (r) => Promise.resolve(page.call(r.method, r.path, r.body, { ...r.headers })),
  });
  return { page, sender, add };
}

it('sends from one client Pod to the Service that calls the others, if no address leads in', async () => {
  const { page, sender } = application();
  const { clusterIP } = page.order({
    ask: 'parties',
    service: 'default/front',
    client: '',
  }).target!;
  const aim = { command: ['curl', `http://${clusterIP}:80/`], pod: 'default/client' };
  expect([await sender.usual('localhost:8080', true), await sender.usual('', true)]).toEqual([
    aim,
    aim,
  ]);
  expect(sender.added).toBe('client');
});

it('finds that Service although a collector calls it, and passes over one for UDP', async () => {
  const { page, sender, add } = application();
  const calling = (...names: readonly string[]) => ({
    image: 'nginx:1.27',
    env: names.map((name, i) => ({ name: `URL_${i}`, value: `http://${name}` })),
  });
  add('agent', 80, calling('collector'), { ports: [{ port: 5775, protocol: 'UDP' }] });
  add('collector', 80, calling('proxy'));
  add('proxy', 80, calling('front', 'collector'));
  page.order({ ask: 'advance', us: 30e6 });
  const { target } = page.order({ ask: 'parties', service: 'default/proxy', client: '' });
  expect((await sender.usual('', true)).command).toEqual([
    'curl',
    `http://${target!.clusterIP}:80/`,
  ]);
});

it('sends from outside to the browser’s address, or else to a NodePort, and adds nothing', async () => {
  const { page, sender } = application('NodePort');
  const { address } = page.order({ ask: 'outsideAddresses' })[0]!;
  expect(await sender.usual('unknown.example', true)).toEqual({
    command: ['curl', `http://${address}`],
  });
  expect(await sender.usual(`${address}cart`, true)).toEqual({
    command: ['curl', `http://${address}cart`],
  });
  expect(sender.added).toBeUndefined();
});

it('waits for the address of a new load balancer', async () => {
  const { page, sender } = application();
  page.call('POST', '/api/v1/namespaces/default/services', {
    metadata: { name: 'door' },
    spec: { type: 'LoadBalancer', selector: { app: 'front' }, ports: [{ port: 80 }] },
  });
  const { address } = page.order({ ask: 'outsideAddresses' })[0]!;
  expect(address).toMatch(/^10\./);
  expect(await sender.usual(address, true)).toEqual({ command: ['curl', 'http://203.0.113.10/'] });
});

it('refuses a mistyped address instead of sending somewhere else', async () => {
  const { sender } = application('NodePort');
  await expect(sender.typed('shop.exmaple')).rejects.toMatchObject({ reason: 'unknownAddress' });
  expect(await sender.typed('localhost:8080')).toEqual(await sender.usual('', false));
});
