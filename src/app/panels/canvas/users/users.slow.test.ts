import i18next from 'i18next';
import { beforeAll, describe, expect, it } from 'vitest';
import type { Point } from '../../../base/kit/geometry.ts';
import SHOP from '../../../../course/scenarios/templates/online-shop.yaml?raw';
import { DATAPLANES } from '../../../../engine/api/Dataplane.ts';
import { Prng } from '../../../../engine/sim/Prng.ts';
import { UsersLab } from '../../../../tooling/testing/UsersLab.ts';
import { usersMapFaults } from '../../../../tooling/testing/usersMapFaults.ts';
import { endlessLoads } from '../../../../engine/operations/endlessLoad.ts';
import { isFailure } from '../../../../protocol/outcome.ts';
import { PLACES } from '../../../base/draw/Place.ts';
import canvasEn from '../canvas.en.json';
import canvasKo from '../canvas.ko.json';
import { failedIn } from './layoutCells.ts';
import { layoutUsers } from './layoutUsers.ts';
import type { UsersFacts } from './readUsers.ts';
import en from './usersMap.en.json';
import ko from './usersMap.ko.json';
import { usersNews } from './usersNews.ts';

const WEB = 'web -n shop';
const LAPTOP = { ...PLACES.page, box: { width: 1005, height: 380 } };
const ALL_PLACES = [
  LAPTOP,
  { ...PLACES.page, box: { width: 1366, height: 500 } },
  { ...PLACES.page, box: { width: 640, height: 300 } },
  { ...PLACES.page, box: { width: 360, height: 380 } },
  { ...PLACES.slide, box: { width: 1184, height: 360 } },
];

let shop: UsersLab;

beforeAll(async () => {
  const resources = {
    en: { usersMap: en, canvas: canvasEn },
    ko: { usersMap: ko, canvas: canvasKo },
  };
  await i18next.init({ lng: 'en', keySeparator: false, resources });
  shop = await UsersLab.with(SHOP, { scenario: 'mixed' });
});

async function expectLegible(facts: UsersFacts): Promise<void> {
  for (const language of ['ko', 'en']) {
    await i18next.changeLanguage(language);
    for (const place of ALL_PLACES)
      expect(usersMapFaults(layoutUsers(facts, place)), JSON.stringify(place.box)).toEqual([]);
  }
}

const rowsOf = ({ rows }: UsersFacts): string[] => rows.map(({ label }) => label.name);

/** Returns each cross as `workload node reason`. The foot of a node has no workload. */
function crossesOf(facts: UsersFacts): string[] {
  const { cells, nodes } = layoutUsers(facts, LAPTOP);
  const places = [...nodes.map((parts) => ({ ...parts, row: undefined })), ...cells];
  return places.flatMap(({ row, column, cross }) =>
    cross
      ? `${row?.workload.label.name ?? ''} ${column.nodes[0]!.row.name} ${cross.reason}`.trim()
      : [],
  );
}

const captionOf = (facts: UsersFacts): string => usersNews(facts, true).beat.caption;

/** Compares the map's counts with the calls that the client has recorded. */
function expectClientCounts(lab: UsersLab, { requests, streams, now }: UsersFacts): void {
  const loads = endlessLoads(lab.run.cluster)!;
  const since = (Math.floor(now / 1e6) - 9) * 1e6;
  const calls = loads.callsOf(loads.endless!.source.ip).filter(({ at, us }) => at + us >= since);
  expect([requests, failedIn(streams)]).toEqual([
    calls.length,
    calls.filter(({ status }) => isFailure(status)).length,
  ]);
}

describe.each(DATAPLANES)('in %s mode', (mode) => {
  it('requests pass every tier of the shop, and end where a Service has no Pods', async () => {
    const lab = shop.copy();
    lab.run.command({ do: 'proxyMode', mode });
    await lab.wait(10);
    const facts = await lab.send(WEB);
    expect(rowsOf(facts)).toEqual(['web', 'catalog', 'db']);
    expect(facts.streams.every(({ to }) => to.node.startsWith('worker-'))).toBe(true);
    expect(crossesOf(facts)).toEqual([]);
    const { ribbons, grid, cells, rules } = layoutUsers(facts, LAPTOP);
    const top = grid.rows.at(-1)!.y;
    const detours = ribbons.filter(({ points }) => points.some(([, y]) => y < top));
    expect(detours.length > 0).toBe(mode === 'userspace');
    const boxes = cells.flatMap(({ card }) => card?.box ?? []);
    const isInPod = ([x, y]: Point) =>
      boxes.some((b) => x > b.x && x < b.x + b.w && y > b.y && y < b.y + b.h);
    expect(new Set(rules.map(({ at }) => isInPod(at)))).toEqual(new Set([mode === 'ebpf']));
    expect(new Set(facts.nodes.map((node) => `${node.proxy?.binary} ${node.mode}`))).toEqual(
      new Set([mode === 'ebpf' ? 'ebpf-agent ebpf' : `kube-proxy ${mode}`]),
    );
    await expectLegible(facts);

    await lab.sh('kubectl -n shop scale statefulset db --replicas=0');
    await lab.wait(20);
    const broken = lab.facts();
    expect(new Set(crossesOf(broken).map((cross) => cross.replace(/ worker-\d/, '')))).toEqual(
      new Set(['db no endpoints']),
    );
    expect(captionOf(broken)).toBe('usersMap:fails.noEndpoints');
    expectClientCounts(lab, broken);
    await expectLegible(broken);
  });
});

it('[WO73] shows both endings at a node without power, until it is NotReady', async () => {
  const lab = shop.copy();
  const { power } = usersNews(await lab.send(WEB), true);
  const node = power!.target;
  lab.power('stop', node);
  await lab.wait(15);
  const facts = lab.facts();
  expect(crossesOf(facts)).toEqual([`${node} time out`, `catalog ${node} time out`]);
  expect(usersNews(facts, true)).toMatchObject({
    beat: { caption: 'usersMap:off.soon' },
    power: { target: node, isOn: true },
  });
  expectClientCounts(lab, facts);
  await expectLegible(facts);

  const at = lab.run.cluster.sim.now;
  await lab.wait(60);
  expect([crossesOf(lab.facts()), captionOf(lab.facts())]).toEqual([[], 'usersMap:off.known']);

  lab.run.seek(at, undefined);
  await lab.wait((at - lab.run.cluster.sim.now) / 1e6);
  expect(lab.facts().streams).toEqual(facts.streams);
});

it('has no cross without the control plane, and names CoreDNS without its machines', async () => {
  const lab = shop.copy();
  await lab.send(WEB);
  lab.power('stop', 'control-plane');
  await lab.wait(12);
  expect([crossesOf(lab.facts()), captionOf(lab.facts())]).toEqual([[], 'usersMap:planeDown.news']);

  for (const { name } of lab.facts().controlPlane.machines) lab.power('stop', name);
  await lab.wait(15);
  const facts = lab.facts();
  expect(rowsOf(facts)).toEqual(expect.arrayContaining(['web', 'catalog', 'db', 'CoreDNS']));
  expect(crossesOf(facts).filter((cross) => !cross.startsWith('CoreDNS '))).toEqual([]);
  expect(captionOf(facts)).toBe('usersMap:fails.dns');
  expectClientCounts(lab, facts);
  await expectLegible(facts);
});

it('gives the cross to the Pod that a NetworkPolicy protects, and none to its callers', async () => {
  const lab = shop.copy();
  await lab.send(WEB);
  const policy = {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name: 'closed', namespace: 'shop' },
    spec: { podSelector: { matchLabels: { app: 'db' } } },
  };
  await lab.sh(`echo '${JSON.stringify(policy)}' | kubectl apply -f -`);
  await lab.wait(15);
  expect(crossesOf(lab.facts())).toEqual([expect.stringMatching(/^db worker-\d NetworkPolicy$/)]);
  await expectLegible(lab.facts());
});

it('shows queues, timeouts and busy nodes under too many requests', async () => {
  const lab = shop.copy();
  const calm = await lab.send(WEB);
  await lab.send(WEB, { perSecond: 300 });
  await lab.wait(6);
  const facts = lab.facts();
  expect(calm.queues).toEqual({});
  expect(Object.keys(facts.queues)).toHaveLength(3);
  expect(facts.nodes.every(({ cpu }, i) => cpu > 3 * calm.nodes[i]!.cpu)).toBe(true);
  expect(crossesOf(facts).filter((cross) => cross.startsWith('web '))).toHaveLength(3);
  expect(captionOf(facts)).toBe('usersMap:fails.queue');
  await expectLegible(facts);
});

it('puts a new sender, a Pod with keep-alive, into the lowest row, and counts anew', async () => {
  const lab = shop.copy();
  await lab.sh('kubectl -n shop run client --image=busybox:1.37 -- sleep 9999; sleep 15');
  await lab.send(WEB);
  const facts = await lab.send('http://catalog', { pod: 'shop/client', keepAlive: true });
  expect(rowsOf(facts)).toEqual(['client', 'catalog', 'db']);
  expectClientCounts(lab, facts);
  await expectLegible(facts);
});

const NAMES =
  `storefront recommendation-service cart checkout productcatalog payments shipping-quotes
  email currency ads user-profiles search`.split(/\s+/);

/** Returns an application in which each workload is called by one or two earlier ones. */
function seededApplication(seed: number, count: number): string {
  const prng = new Prng(seed);
  const names = NAMES.slice(0, count);
  const callers = names.map((_, i) => [prng.between(0, Math.max(0, i - 1)), i - 1 - (seed % 3)]);
  const objects = names.flatMap((name, i) => {
    const labels = { app: name };
    const env = names.flatMap((called, j) =>
      j > i && callers[j]!.includes(i) ? { name: `URL_${j}`, value: `http://${called}` } : [],
    );
    const containers = [{ name, image: `example/${name}:1`, ports: [{ containerPort: 80 }], env }];
    const template = { metadata: { labels }, spec: { containers } };
    const replicas = prng.between(1, 4);
    const type = i === 0 ? 'LoadBalancer' : 'ClusterIP';
    return [
      ['apps/v1', 'Deployment', { replicas, selector: { matchLabels: labels }, template }],
      ['v1', 'Service', { type, selector: labels, ports: [{ port: 80 }] }],
    ].map(([apiVersion, kind, spec]) =>
      JSON.stringify({ apiVersion, kind, metadata: { name }, spec }),
    );
  });
  return objects.join('\n---\n');
}

it.each([
  [1, 4, 3],
  [2, 12, 9],
  [3, 8, 12],
])('application %i with %i workloads is legible on %i nodes', async (seed, count, nodes) => {
  const lab = await UsersLab.with(seededApplication(seed, count), { nodes, controlPlanes: 1 });
  const first = await lab.send('storefront');
  expect(rowsOf(first)[0]).toBe('storefront');
  expect(first.nodes).toHaveLength(nodes);
  expect(layoutUsers(first, LAPTOP).grid.columns).toHaveLength(nodes > 9 ? 3 : nodes);
  const columnsOf = (facts: UsersFacts) =>
    layoutUsers(facts, LAPTOP).grid.columns.map(({ box }) => [box.x, box.w]);
  for (const name of NAMES.slice(0, count)) {
    const facts = lab.facts(`Deployment/default/${name}`);
    expect(rowsOf(facts)).toContain(name);
    expect(columnsOf(facts)).toEqual(columnsOf(first));
    await expectLegible(facts);
  }
  lab.power('stop', 'zone=zone-b');
  await lab.wait(14);
  const facts = lab.facts();
  expect(crossesOf(facts)).not.toEqual([]);
  expectClientCounts(lab, facts);
  await expectLegible(facts);
});
