import { Prng } from '../../engine/sim/Prng.ts';
import type { Application, AppNamespace } from '../../protocol/application.ts';
import type { AppGateway, AppHttpRoute, AppRule } from '../../protocol/gateways.ts';
import { rowKey } from '../../protocol/gateways.ts';

const NAMES = ['edge', 'public-entrance-of-the-shop', 'a'];
const HOSTS = ['', 'shop.example.com', '*.checkout.eu-west-1.staging.example.com'];

function chanceOf(seed: number) {
  const random = new Prng(seed);
  const pick = <T>(all: readonly T[]): T => all[random.int(all.length)]!;
  const some = <T>(least: number, most: number, make: (i: number) => T): T[] =>
    Array.from({ length: least + random.int(most - least + 1) }, (_, i) => make(i));
  const named = (kind: string, ns: string, i: number) => {
    const name = `${pick(NAMES)}-${i}`;
    return { key: `${kind}/${ns}/${name}`, uid: kind + ns + name, name };
  };
  return { random, pick, some, named };
}

function gatewayOf(
  { random, pick, some, named }: ReturnType<typeof chanceOf>,
  { name: ns, shelf }: AppNamespace,
  i: number,
): AppGateway {
  const own = named('Gateway', ns, i);
  const secrets = [
    `Secret/${ns}/missing-tls`,
    'Secret/certs/wildcard',
    ...shelf.flatMap((s) => (s.kind === 'Secret' ? s.key : [])),
  ];
  const listeners = some(1, 3, (j) => ({
    key: rowKey(own.key, `l${j}`),
    name: `l${j}`,
    protocol: j > 0 ? 'HTTPS' : 'HTTP',
    port: 80 + j,
    hostname: pick(HOSTS),
    takes: pick(['Same', 'All', 'shared-gateway-access=true']),
    secrets: j > 0 ? [pick(secrets)] : [],
    routes: random.int(2),
    failure: pick(['', '', 'InvalidCertificateRef']),
  }));
  const name = pick(['kubarium', 'kubarium', 'istio']);
  const served = {
    key: `GatewayClass/${name}`,
    uid: pick(['', name]),
    name,
    controller: '',
    isServed: true,
  };
  return {
    ...own,
    class: served,
    address: pick(['', '203.0.113.10']),
    failure: '',
    listeners,
    proxy: [],
  };
}

/** Returns the facts with made-up Gateways, routes and grants. The same seed gives the same facts. */
export function withRandomGateways(facts: Application, seed: number): Application {
  const chance = chanceOf(seed);
  const { pick, some, named } = chance;
  const gateways = facts.namespaces.map((ns, n) =>
    some(n === 0 ? 1 : 0, 2, (i) => gatewayOf(chance, ns, i)),
  );
  const route = (ns: AppNamespace, i: number): AppHttpRoute => {
    const own = named('HTTPRoute', ns.name, i);
    const services = [
      ...ns.services.map((s) => s.key),
      `Service/${ns.name}/gone`,
      'Service/data/db',
    ];
    const rule = (j: number): AppRule => ({
      key: rowKey(own.key, j),
      number: j + 1,
      matches: some(1, 2, () => [
        { kind: pick(['path', 'header']), value: pick(['/', '/api/v2/orders/by-customer']) },
      ]),
      filters: some(0, 1, () => ({ kind: 'redirect', value: '301 https://…' })),
      backends: some(0, 3, () => ({
        service: pick(services),
        port: 80,
        percent: pick([0, 10, 33.3]),
        failure: pick(['', '', 'RefNotPermitted']),
      })),
    });
    const parents = some(0, 2, () => ({
      gateway: pick(gateways.flat()).key,
      listeners: some(0, 1, () => 'l0'),
      failure: pick(['', '', 'NotAllowedByListeners']),
    }));
    return {
      ...own,
      hostnames: some(0, 2, () => pick(HOSTS.slice(1))),
      parents,
      rules: some(1, 3, rule),
    };
  };
  const namespaces = facts.namespaces.map((ns, n) => {
    const grants = some(0, 1, (i) => ({
      ...named('ReferenceGrant', ns.name, i),
      from: [{ kind: 'HTTPRoute', namespace: 'shop' }],
      to: [{ kind: 'Service', name: '' }],
    }));
    return {
      ...ns,
      gatewayApi: { gateways: gateways[n]!, routes: some(1, 3, (i) => route(ns, i)), grants },
    };
  });
  return { ...facts, namespaces };
}
