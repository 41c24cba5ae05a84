import { beforeAll, expect, it } from 'vitest';
import type { Journey } from '../../../protocol/journey.ts';
import { scenarioConfig } from '../../../course/scenarios/scenarios.ts';
import { SHARED_GATEWAY } from '../../../tooling/testing/gatewayApps.ts';
import { LessonWorld } from '../../../tooling/testing/LessonWorld.ts';

const world = new LessonWorld();
let ip: string;

beforeAll(async () => {
  await world.order({ ask: 'start', config: scenarioConfig('small', 1), paused: true });
  const { ok, output } = await world.run(
    `minikube addons enable gateway && kubectl apply -f - <<'END'\n${SHARED_GATEWAY}END`,
  );
  if (!ok) throw new Error(output);
  await world.advance(30);
  ip = await world.order({ ask: 'outsideIP', host: 'shop.test' });
}, 60_000);

async function curl(url: string, ...args: readonly string[]): Promise<Journey> {
  const { hostname, port, protocol } = new URL(url);
  const resolve = `${hostname}:${port || (protocol === 'https:' ? 443 : 80)}:${ip}`;
  const command = ['curl', '-m', '9', '--connect-timeout', '2', '--resolve', resolve, ...args, url];
  const from = { at: 'outside' } as const;
  const root = await world.order({ ask: 'command', command: { do: 'traffic', from, command } });
  for (let s = 0.1; !(await world.order({ ask: 'traffic', root })); s *= 2) await world.advance(s);
  return (await world.order({ ask: 'journey', root }))!;
}

it.each([
  ['http://shop.test/', 200, 'listener rule backend answers back'],
  ['http://shop.test/api/x', 200, 'listener best split rewrite backend answers back'],
  ['http://shop.test/old', 301, 'listener best redirect redirect'],
  ['http://shop.test/gone', 500, 'listener best BackendNotFound error'],
  ['http://shop.test/secret', 500, 'listener best RefNotPermitted error'],
  ['http://shop.test/empty', 503, 'listener best backendEmpty error'],
  ['http://shop.test/slow?delay=5s', 504, 'listener best backend late error'],
  ['http://other.test/', 404, 'listener noRule error'],
  ['http://shop.example/', 404, 'noListener error'],
  ['http://shop.test:81/', undefined, 'noPort'],
  ['https://shop.test/', undefined, 'selfSigned'],
  ['https://shop.test:8443/', undefined, 'closed'],
])('[WO63] %s gets %s after the stops: %s', async (url, status, codes) => {
  const { answer, stops } = await curl(url);
  expect([answer?.status, stops.map((s) => s.code.split('.')[1]).join(' ')]).toEqual([
    status,
    codes,
  ]);
});

it('[WO63] names the listener and the rule, their fields, and why the others lost', async () => {
  const [tls, listener, rule] = (await curl('https://shop.test/api', '-k', '-H', 'x-beta: yes'))
    .stops;
  expect([tls, listener, rule].map((s) => `${s!.at} ${s!.field!.path.join('.')}`)).toEqual([
    'Gateway/infra/edge spec.listeners.1.tls',
    'Gateway/infra/edge#https spec.listeners.1',
    'HTTPRoute/default/shop#2 spec.rules.2.matches.0',
  ]);
  expect(listener!.losers).toMatchObject([{ at: 'Gateway/infra/edge#http', why: 'listener.port' }]);
  const reasons = Object.fromEntries(rule!.losers!.map((l) => [l.params['rule'], l.why]));
  expect(reasons).toMatchObject({ 1: 'by.longerPrefix', 2: 'by.moreHeaders', 4: 'no.path' });
});

it('[WO63] leaves the proxy out of the facts and the addresses, and gives it a row in the matrix', async () => {
  const { facts } = await world.order({ ask: 'application' });
  const infra = facts!.namespaces.find((ns) => ns.name === 'infra')!;
  expect([infra.workloads, infra.services.map((s) => s.name), infra.totals.pods]).toEqual([
    [],
    ['db'],
    0,
  ]);
  const addresses = (await world.order({ ask: 'outsideAddresses' })).map((a) => a.address);
  expect(addresses).toEqual(expect.arrayContaining(['shop.test/api', 'https://shop.test/api']));
  expect(addresses.filter((address) => address.includes(ip))).toEqual([]);
  const { rows } = await world.order({ ask: 'reach', namespace: 'default' });
  expect(rows).toContainEqual(expect.objectContaining({ role: 'gateway', name: 'edge' }));
});
