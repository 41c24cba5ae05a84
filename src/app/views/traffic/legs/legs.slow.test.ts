import i18next from 'i18next';
import { createElement } from 'react';
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import type { TrafficFrom } from '../../../../engine/api/ClusterCommand.ts';
import { DATAPLANES } from '../../../../engine/api/Dataplane.ts';
import type { Cluster } from '../../../../engine/Cluster.ts';
import { wiringOf } from '../../../../engine/network/interfaces/namespaceOf.ts';
import { Prng } from '../../../../engine/sim/Prng.ts';
import type { WholeRequest } from '../../../../protocol/wholeRequest.ts';
import { labelFaults, shapesOf } from '../../../../tooling/testing/pathMarkup.ts';
import { PathWorld } from '../../../../tooling/testing/PathWorld.ts';
import { PodNetworkLab, WEB_IP } from '../../../../tooling/testing/PodNetworkLab.ts';
import { wholeRequests } from '../../../../worker/answers/path/wholeRequests.ts';
import { overlaps } from '../../../base/kit/geometry.ts';
import { REQUEST_LEGS } from '../../../base/stores/requestLegs.ts';
import { keeping, NOTHING_KEPT, whyUnrated } from '../view/keptTimes.ts';
import { LEG_PICTURES } from './legPictures.ts';
import en from './legs.en.json' with { type: 'json' };
import { drawnLegs, legState } from './legStates.ts';
import { nameLayout } from './name/nameLayout.ts';
import { nameRows } from './name/nameRows.ts';
import { networkLayout } from './network/networkLayout.ts';
import { readoutOf } from './network/readoutOf.ts';

i18next.addResourceBundle('en', 'legs', en);

const CLIENT: TrafficFrom = { at: 'pod', name: 'default/client' };

const statesOf = (request: WholeRequest) =>
  REQUEST_LEGS.map((leg) => legState(request, leg)).join(' ');

/** Returns the request of a command, after checking that its pictures have all texts and no overlaps. */
function drawn(cluster: Cluster, root: number): WholeRequest {
  const requests = wholeRequests(cluster, root);
  expect(requests).toHaveLength(1);
  const request = requests[0]!;
  for (const leg of drawnLegs(request).filter((one) => one !== 'service')) {
    const picture = shapesOf(createElement(LEG_PICTURES[leg].Picture, { request }));
    expect(labelFaults(picture), request.address).toEqual([]);
  }
  if (request.lookup) {
    const asked = nameRows(request.lookup).filter(({ form }) => form !== 'later');
    const { width, height } = nameLayout(asked, true, true).size;
    // The room above a phone's article is square.
    expect(height).toBeLessThanOrEqual(width);
  }
  for (const isUpright of request.crossing ? [false, true] : []) {
    const rects = networkLayout(request.crossing!, isUpright).places.flatMap((p) => p.rect ?? []);
    expect(
      rects.filter((a) => rects.some((b) => a !== b && overlaps(a, b))),
      request.address,
    ).toEqual([]);
  }
  return request;
}

async function curl(lab: PodNetworkLab, from: TrafficFrom, address: string) {
  const root = lab.cluster.command({ do: 'traffic', from, command: ['curl', '-sm1', address] });
  await lab.run('sleep 2');
  return drawn(lab.cluster, root);
}

describe('the picture Network and tcpdump', () => {
  const PODS = ['client', 'web-1', 'web-2'];
  const NODES = ['worker-1', 'worker-2'];
  const SYN = /(?:.*\n +(\S+ > \S+) OTV.*\n)?.*ttl (\d+).*\n +(\S+ > \S+) Flags \[S\]/;

  /** Runs tcpdump on every interface. Returns a function that reads each one's first SYN since its last call. */
  async function captureEverywhere(lab: PodNetworkLab) {
    const { fabric } = lab.cluster;
    const places = [
      ...PODS.map((pod) => [pod, 'eth0'] as const),
      ...NODES.flatMap((node) =>
        wiringOf(fabric, fabric.byName(node)!, '').devices.map(({ name }) => [node, name] as const),
      ),
    ].filter(([, device]) => device !== 'lo');
    for (const [i, [host, device]] of places.entries()) {
      const capture = lab.lineFor(host, `tcpdump -tnnv -i ${device}`);
      await lab.run(`${capture} > /tmp/seen${i} 2>&1 & captures="$captures $!"`);
    }
    onTestFinished(async () => void (await lab.run('kill $captures; wait')));
    await lab.run('sleep 1');
    const lengths: number[] = [];
    return async () => {
      const seen: Record<string, string> = {};
      for (const [i, place] of places.entries()) {
        const text = await lab.run(`cat /tmp/seen${i}`);
        const [, outer, ttl, inner] = SYN.exec(text.slice(lengths[i])) ?? [];
        if (inner) seen[place.join(' ')] = `${outer ? `IP ${outer} ` : ''}IP ${inner} ${ttl}`;
        lengths[i] = text.length;
      }
      return seen;
    };
  }

  function readoutsOf(request: WholeRequest): Record<string, string> {
    const shown: Record<string, string> = {};
    for (const [i, { kind, packet }] of request.crossing?.stations.entries() ?? []) {
      const readout = readoutOf(request, i);
      if (readout?.tool !== 'tcpdump' || readout.note === 'nothing' || kind === 'loopback')
        continue;
      const headers = readout.lines.filter((line) => line.heavy).map((line) => line.text);
      shown[`${readout.host} ${readout.subject}`] ??= [...headers, packet!.ttl].join(' ');
    }
    return shown;
  }

  it.each(['routes', 'vxlan'] as const)(
    'agree at every interface, for random requests in every mode with %s',
    async (backend) => {
      const lab = await PodNetworkLab.create();
      lab.cluster.command({ do: 'podNetwork', backend });
      const readCaptures = await captureEverywhere(lab);
      const prng = new Prng(backend.length);
      const pick = <T>(all: readonly T[]): T => all[prng.int(all.length)]!;
      const clients = [
        ...PODS.map((pod): TrafficFrom => ({ at: 'pod', name: `default/${pod}` })),
        ...NODES.map((name): TrafficFrom => ({ at: 'node', name })),
      ];
      const direct = ['10.244.5.3', '10.244.2.2', '10.244.2.2:81', '10.244.2.99', '10.0.0.22:81'];
      const ways = new Set<string | undefined>();
      for (const mode of DATAPLANES) {
        lab.cluster.command({ do: 'proxyMode', mode });
        await lab.run('sleep 10');
        for (let n = 0; n < 20; n++) {
          // A userspace kube-proxy would go on dialling during the next request.
          const broken = mode !== 'userspace' && prng.chance(1, 4) && pick(NODES);
          if (broken) await lab.on(broken, 'sysctl -w net.ipv4.ip_forward=0');
          const request = await curl(lab, pick(clients), prng.chance(1, 2) ? WEB_IP : pick(direct));
          const about = `${mode}: ${request.client.name} calls ${request.address}`;
          expect(readoutsOf(request), about).toEqual(await readCaptures());
          ways.add(request.crossing?.stations.map(({ kind }) => kind).join());
          if (broken) await lab.on(broken, 'sysctl -w net.ipv4.ip_forward=1');
        }
      }
      expect(ways.size).toBeGreaterThan(15);
    },
    120_000,
  );
});

describe('a fault of a node', () => {
  const BLOCK = 'iptables -I INPUT -p udp --dport 8472 -j DROP';
  it.each([
    ['worker-2', 'sysctl -w net.ipv4.ip_forward=0', 'web-2', 'fault', 'forwarding', 3],
    ['worker-1', 'sysctl -w net.ipv4.ip_forward=0', 'web-2', 'fault', 'forwarding', 7],
    ['worker-2', BLOCK, 'web-2', 'fault', 'tunnel', 4],
    ['worker-1', BLOCK, 'web-2', 'responseFault', 'tunnel', 0],
    [
      'worker-1',
      'sysctl -w net.bridge.bridge-nf-call-iptables=0',
      'web-1',
      'responseFault',
      'bridge',
      0,
    ],
  ])('ends the request at its cause: on %s, %s', async (...row) => {
    const [node, command, server, field, cause, missed] = row;
    const lab = await PodNetworkLab.create();
    lab.cluster.command({ do: 'podNetwork', backend: 'vxlan' });
    await lab.serveBy(server);
    await lab.on(node, command);
    const request = await curl(lab, CLIENT, WEB_IP);
    expect(statesOf(request)).toBe('skipped passed failed');
    expect([whyUnrated(request), keeping(NOTHING_KEPT, request).requests]).toEqual(['network', {}]);
    expect(request.crossing).toMatchObject({ [field]: { cause, node }, server: { name: server } });
    expect(request.crossing!.stations.filter((s) => 'device' in s && !s.packet)).toHaveLength(
      missed,
    );
  });
});

describe('the legs of a request', () => {
  let world: PathWorld;
  beforeAll(() => {
    world = new PathWorld(1);
    world.pod('client', 1);
    world.service('web', [2], { type: 'NodePort', ports: [{ port: 80, nodePort: 30_080 }] });
    world.service('peers', [2, 3], { clusterIP: 'None' });
    world.service('empty', []);
    world.run(60);
  });

  function run(line: string, from = CLIENT): WholeRequest {
    const root = world.cluster.command({ do: 'traffic', from, command: line.split(' ') });
    world.run(4);
    return drawn(world.cluster, root);
  }

  it.each([
    ['curl web', 'passed passed passed', 'found unasked unasked unasked'],
    ['curl web.default.svc', 'passed passed passed', 'NXDOMAIN NXDOMAIN found unasked'],
    ['curl web.default.svc.cluster.local', 'passed passed passed', 'NXDOMAIN NXDOMAIN×2 found'],
    ['curl web.default.svc.cluster.local.', 'passed passed passed', 'found'],
    ['curl peers', 'passed skipped passed', 'found unasked unasked unasked'],
    ['curl empty', 'passed failed unreached', 'found unasked unasked unasked'],
    ['curl nothing', 'failed unreached unreached', 'NXDOMAIN NXDOMAIN×2 NXDOMAIN'],
    ['dig web.default.svc.cluster.local', 'passed skipped skipped', 'found'],
    ['curl -m2 192.0.2.1', 'skipped skipped failed', ''],
    ['curl localhost', 'skipped skipped failed', ''],
    ['curl 10.0.0.23:30080', 'skipped passed passed', ''],
  ])('of `%s` are %s', (line, states, results) => {
    const request = run(line);
    const rows = request.lookup ? nameRows(request.lookup) : [];
    expect(statesOf(request)).toBe(states);
    expect(
      rows.map(({ query, count }) => query.result + (count > 1 ? `×${count}` : '')).join(' '),
    ).toBe(results);
  });

  it.each([
    ['10.0.0.22', ['', 'worker-2']],
    ['10.0.0.21', ['worker-1', 'worker-2']],
  ])('from outside to %s pass the nodes %j', (ip, nodes) => {
    const { crossing } = run(`curl ${ip}:30080`, { at: 'outside' });
    expect(crossing!.nodes.map(({ name }) => name)).toEqual(nodes);
  });

  it.each([
    ['curl web', undefined, [true]],
    ['curl empty', undefined, [false]],
    ['curl peers', 'skipped', []],
    ['curl peers:81', 'skipped', []],
    ['curl localhost', 'skipped', []],
    ['curl nothing', 'unreached', []],
  ])('of `%s` rate the mode only if its rules handled the request', (line, why, results) => {
    const before = keeping(NOTHING_KEPT, run('curl web'));
    const request = run(line);
    expect(whyUnrated(request)).toBe(why);
    expect(Object.values(keeping(before, request).requests).map(({ ok }) => ok)).toEqual(results);
  });

  it.each(DATAPLANES)('end at Name when CoreDNS has no Pods, in %s', (mode) => {
    const { cluster } = world;
    const before = cluster.save();
    world.mode(mode);
    cluster.kubectl.ask({
      method: 'DELETE',
      path: '/apis/apps/v1/namespaces/kube-system/deployments/coredns',
    });
    world.run(60);
    const request = run('curl -m2 web');
    cluster.load(before);
    expect(statesOf(request)).toBe('failed unreached unreached');
    expect(LEG_PICTURES.name.beatsOf(request).at(-1)!.caption).toBe(
      'legs:say.unanswered.noEndpoints',
    );
  });
});
