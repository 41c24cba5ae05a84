import { describe, expect, it } from 'vitest';
import type { TrafficFrom } from '../../../../engine/api/ClusterCommand.ts';
import { controlPlaneMachine } from '../../../../engine/api/machines.ts';
import type { Dataplane } from '../../../../engine/api/Dataplane.ts';
import { DATAPLANES } from '../../../../engine/api/Dataplane.ts';
import { openPreset } from '../../../../engine/preset/openPreset.ts';
import { SECOND } from '../../../../engine/sim/time.ts';
import type { RequestPath } from '../../../../protocol/requestPath.ts';
import { wholeRequests } from '../../../../worker/answers/path/wholeRequests.ts';
import { rulesAnswer } from '../../../../worker/answers/traffic/rulesAnswer.ts';
import { whyUnrated } from '../view/keptTimes.ts';
import { viewBeats } from './viewBeats.ts';
import type { Shape } from '../../../../tooling/testing/pathMarkup.ts';
import {
  drawPath,
  find,
  hasClass,
  labelFaults,
  textsOf,
} from '../../../../tooling/testing/pathMarkup.ts';
import { captionsOf, drawn, SIZES } from '../../../../tooling/testing/drawnPath.ts';
import { restartInMode } from '../../../../tooling/testing/networkWorld.ts';
import { PathWorld } from '../../../../tooling/testing/PathWorld.ts';
import { sweep } from '../../../../tooling/testing/sweep.ts';
import { restingPath } from '../../../../worker/answers/path/pathSetting.ts';
import { requestPaths } from '../../../../worker/answers/path/requestPaths.ts';
import { runHash } from '../../../../worker/run/presetLimits.ts';
import { translate } from '../../../base/kit/translate.ts';
import { Drawing } from './drawing.ts';
import { PLANS } from './plans.ts';
import { ruleSpots } from './ruleSpots.ts';
import { beatsOf, stepsOf } from './steps.ts';
import { NO_TALLY, tallied } from './tally.ts';

const CLIENT: TrafficFrom = { at: 'pod', name: 'default/client' };
const OUTSIDE: TrafficFrom = { at: 'outside' };
const LONG = 'payment-gateway-with-a-very-long-name-for-a-service';

function hitOf(picture: Shape, part: string): readonly string[] {
  return find(picture, part).flatMap((s) => (hasClass(s, 'hit') ? textsOf(s, 'text') : []));
}

/** Returns the number of rules that the packet has passed in the list. */
function passedIn(picture: Shape): number {
  const runs = find(picture, 'thin').filter((run) => find(run, 'read').length > 0);
  return runs.reduce(
    (n, run) => n + Number(run.attributes['data-rules']),
    find(picture, 'passed').length,
  );
}

function caseWorld(mode: Dataplane): PathWorld {
  const w = new PathWorld(4);
  w.mode(mode);
  w.pod('client', 1);
  w.pod('jailed', 1);
  w.pod(`${LONG}-client`, 2);
  w.service('web', [1, 2, 3], { type: 'LoadBalancer' });
  w.service('near', [1, 2, 3], { type: 'LoadBalancer', externalTrafficPolicy: 'Local' });
  w.service('far', [2, 3], { type: 'NodePort', externalTrafficPolicy: 'Local' });
  w.service('one', [1]);
  w.service('none', []);
  w.service('sticky', [1, 2, 3], { sessionAffinity: 'ClientIP' });
  w.service('headless', [1, 2, 3], { clusterIP: 'None' });
  w.service('walled', [1, 2, 3]);
  w.service('broken', [1, 3]);
  w.pod('broken-closed', 2, 'broken');
  w.service('sick', []);
  w.pod('sick-0', 2, 'sick', 'fails');
  w.service(
    'many',
    Array.from({ length: 40 }, (_, i) => 1 + (i % 3)),
  );
  w.service(LONG, [1, 3, 3], {
    clusterIP: '10.111.222.233',
    ports: [{ port: 18_080, targetPort: 80 }],
  });
  w.deny('walled', 'Ingress');
  w.deny('jailed', 'Egress');
  w.run(40);
  return w;
}

describe.each(DATAPLANES)('the cases in the mode %s', (mode) => {
  let world: PathWorld | undefined;
  const w = (): PathWorld => {
    world ??= caseWorld(mode);
    return world;
  };
  const proxied = mode === 'userspace';
  const hooked = mode === 'ebpf';
  const call = (host: string, from: TrafficFrom = CLIENT) => w().curl(from, `http://${host}`);
  const until = (
    host: string,
    wanted: (r: RequestPath) => boolean,
    from: TrafficFrom = CLIENT,
  ): ReturnType<typeof call> => {
    for (let i = 0; i < 30; i++) {
      const request = call(host, from);
      if (wanted(request)) return request;
    }
    throw new Error(`no such request to ${host}`);
  };
  const fromOutside = (service: string, by: 'NodePort' | 'LoadBalancer'): string =>
    restingPath(w().cluster, { from: OUTSIDE, service: `default/${service}`, by })!.service.address;

  it('[WO50] a new connection; the resting picture has the same rules, and asking changes nothing', () => {
    const request = until('web', (r) => r.answeredBy === 1);
    const hash = runHash(w().cluster);
    expect(restingPath(w().cluster, { from: CLIENT, service: 'default/web' })).toEqual(
      request.setting,
    );
    expect(runHash(w().cluster)).toBe(hash);
    expect(labelFaults(drawPath({ setting: request.setting }))).toEqual([]);
    const picture = drawn(request);
    const time = { userspace: '177', ipvs: '≥ 79', ebpf: '≥ 74' }[mode as string] ?? '79';
    expect(textsOf(picture, 'client')).toEqual([
      expect.stringContaining(`C client 200 OK ${time} µs`),
    ]);
    const { node } = request.setting.backends[1]!;
    expect(find(picture, 'hop')).toHaveLength(Number(node.name !== 'worker-1'));
    expect(textsOf(picture, 'plate')).toEqual([
      `Service web ClusterIP ${request.setting.service.address}`,
    ]);
    const { dst, dport } = w().flights(request.root, 'SYN')[0]!.packet;
    const reply = `from ${dst}:${dport}${hooked ? '' : ` ${request.setting.service.address}`}`;
    const pod = request.setting.backends[1]!.address;
    expect(`${dst}:${dport}` === pod).toBe(!proxied);
    expect(textsOf(picture, 'flag')).toEqual(proxied ? [`from ${pod}`, reply] : [reply]);
    // A flag that touched the first connection would seem to lead past kube-proxy.
    for (const size of proxied ? (['large', 'slide', 'wide'] as const) : []) {
      const dialling = drawPath({ setting: request.setting, request, beat: 4, size });
      const { x } = find(find(dialling, 'flag')[0]!, 'rect')[0]!.attributes;
      expect(PLANS[size].arch.down + Number(x)).toBeGreaterThan(PLANS[size].arch.up + 8);
    }
    expect(find(picture, 'li')).toHaveLength(6);
    expect(find(picture, 'path-stage')[0]!.children[0]!.attributes['aria-label']).toBe(
      textsOf(picture, 'li')[5],
    );
  });

  it.each(SIZES)(
    '30,000 Services lengthen only a list, and the picture rests without flags: %s',
    (size) => {
      const request = call('web');
      const count = { services: 30_000, own: 14 };
      const picture = drawPath({ setting: request.setting, request, beat: 6, count, size });
      const cost = { iptables: ['+95 µs'], userspace: ['+410 µs'] }[mode as string] ?? [];
      expect(labelFaults(picture)).toEqual([]);
      expect(textsOf(picture, 'cost')).toEqual(cost);
      expect(passedIn(picture)).toBe(cost.length * 14_999);
      expect([...find(picture, 'flag'), ...find(picture, 'path-past')]).toEqual([]);
    },
  );

  it('the backends have their places and numbers whatever the order of the rules', () => {
    const from = { at: 'pod', name: `default/${LONG}-client` } as const;
    const setting = restingPath(w().cluster, { from, service: 'default/web' })!;
    const [local, ...others] = ['worker-2', 'worker-1', 'worker-3'].map(
      (node) => setting.backends.find((b) => b.node.name === node)!.ip,
    );
    expect(
      textsOf(drawPath({ setting }), 'backend').map((t) => t.split(' ').slice(-3).join(' ')),
    ).toEqual([local, ...others.sort()].map((ip, i) => `${ip} 0 ${i + 1}`));
  });

  it('a second packet takes the connection’s entry and meets no rule', () => {
    const request = call('web');
    const picture = drawn(request, 'track', true);
    expect(stepsOf(request, true).map((s) => s.kind)).toEqual(['send', 'track', 'arrive', 'reply']);
    expect([...find(picture, 'matched'), ...find(picture, 'passed')]).toEqual([]);
    const { dst, dport } = w().flights(request.root, 'GET /')[0]!.packet;
    expect(textsOf(picture, 'flag')[0]).toContain(`${dst}:${dport}`);
    const count = { services: 30_000, own: 14 };
    const many = drawPath({ setting: request.setting, request, beat: 4, later: true, count });
    expect(textsOf(many, 'client')[0]).toContain(`200 OK ${proxied ? 64 : 42} µs`);
    expect(textsOf(many, 'text').join()).not.toMatch(/rules read|\+1\s000 µs/);
    expect(find(many, 'cost')).toEqual([]);
  });

  it('a backend refuses: only userspace tries another', () => {
    const request = until('broken', (r) => (r.dials[0] ?? r.first).end === 'refused');
    const picture = drawn(request);
    expect(captionsOf(request).slice(proxied ? -4 : -2)).toEqual(
      proxied
        ? ['miss.refused', 'bounce', 'arrive.retry', 'reply.userspace']
        : ['miss.refused', 'fail.refused'],
    );
    expect(textsOf(picture, 'client')[0]).toContain(proxied ? '200 OK' : 'Connection refused');
    expect(textsOf(picture, 'backend').filter((t) => t.includes('refuses'))).toHaveLength(1);
    expect([find(picture, 'slot-failed').length, find(picture, 'slot').length]).toEqual([
      1,
      Number(proxied),
    ]);
  });

  it.each(['NodePort', 'LoadBalancer'] as const)(
    'from outside by %s: Cluster hides the client',
    (by) => {
      // The tc program keeps the client's address for a Pod on its own node.
      const isShown = ({ setting, answeredBy }: RequestPath) =>
        !hooked || setting.backends[answeredBy]!.node.name !== setting.node.name;
      const request = until(fromOutside('web', by), isShown, OUTSIDE);
      const picture = drawn(request, 'arrive');
      expect(textsOf(picture, 'plate')[0]).toContain(by);
      expect(find(picture, 'SNAT')).toHaveLength(proxied ? 0 : 1);
      const { src } = w().flights(request.root, 'SYN').at(-1)!.packet;
      expect(src).not.toBe(request.setting.client.ip);
      expect(textsOf(picture, 'li').join().includes('Pod network address')).toBe(
        !proxied && !hooked && src !== request.setting.node.ip,
      );
      expect(textsOf(picture, 'backend').join()).toContain(`sees ${src}`);
    },
  );

  it.each(['NodePort', 'LoadBalancer'] as const)(
    'from outside by %s: Local keeps its address',
    (by) => {
      const request = call(fromOutside('near', by), OUTSIDE);
      const picture = drawn(request, 'arrive');
      expect(captionsOf(request)).toContain(proxied ? 'arrive.ignored' : 'pick.local');
      expect(find(picture, 'SNAT')).toEqual([]);
      expect(find(picture, 'backend').filter((b) => hasClass(b, 'unused'))).toHaveLength(
        proxied ? 0 : 2,
      );
      expect(textsOf(picture, 'backend').join().includes('sees 198.51.100.10')).toBe(!proxied);
    },
  );

  it('Local without a Pod on the node', () => {
    const request = call(fromOutside('far', 'NodePort'), OUTSIDE);
    drawn(request);
    expect(captionsOf(request)).toContain(
      { userspace: 'arrive.ignored', ipvs: 'arrive.fallback' }[mode as string] ?? 'stop.noLocal',
    );
  });

  it('session affinity', () => {
    const [first, second] = [call('sticky'), call('sticky')];
    expect(second.answeredBy).toBe(first.answeredBy);
    expect(first.sticky).toBe(mode === 'ipvs' || proxied || hooked);
    expect(captionsOf(second)).toContain('pick.sticky');
    expect(find(drawn(second, 'pick'), 'rolls')).toEqual([]);
  });

  it('a NetworkPolicy at ingress ends in a timeout, except through kube-proxy', () => {
    const request = until('walled', (r) => (r.dials[0] ?? r.first).end === 'ingress');
    const picture = drawn(request);
    expect(captionsOf(request).at(-2)).toBe(proxied ? 'arrive.own' : 'miss.ingress');
    expect(textsOf(picture, 'client')[0]).toContain(proxied ? '200 OK' : 'Timed out');
    expect(find(picture, 'path-wall')).toHaveLength(Math.max(1, request.dials.length - 1));
    expect(textsOf(picture, 'text')).toContain('NetworkPolicy walled-deny');
    if (!proxied)
      expect(beatsOf(request).at(-1)).toMatchObject({
        caption: 'path:stopped.timeout',
        params: { cause: 'policy', policy: 'walled-deny' },
      });
  });

  it('a NetworkPolicy at egress, which a packet to kube-proxy does not meet', () => {
    const request = call('web', { at: 'pod', name: 'default/jailed' });
    expect(find(drawn(request), 'path-wall')).toHaveLength(proxied ? 0 : 1);
    expect(captionsOf(request).at(-2)).toMatch(proxied ? /^arrive.second$/ : /^miss.egress/);
  });

  it('a request without an answer yet is pending, and is not counted', () => {
    const root = w().start(CLIENT, 'http://none:81');
    w().run(0.5);
    const [request] = requestPaths(w().cluster, root);
    w().run(3);
    drawn(request!);
    expect(captionsOf(request!)).toContain('stop.noPort');
    expect(request!.outcome).toBe(mode === 'nftables' || mode === 'ipvs' ? 'refused' : 'pending');
    expect(tallied(NO_TALLY, request!).counts).toEqual({});
  });

  it('a wrong port ends at its cause, and the Service shows its own port', () => {
    const request = call('web:8080');
    const { caption, params } = beatsOf(request).at(-1)!;
    expect(translate(caption, params)).toContain('web has no port 8080 (only 80)');
    expect(textsOf(drawn(request), 'plate').join()).toMatch(/:80$/);
  });

  it('no endpoints', () => {
    const request = call('none');
    const picture = drawn(request);
    expect(captionsOf(request)).toContain(
      proxied ? 'fail.noEndpoints' : hooked ? 'stop.connect' : 'stop.noEndpoints',
    );
    expect(textsOf(picture, 'text')).toContain('no endpoints');
    expect(request.outcome).toBe(proxied ? 'closed' : hooked ? 'unreachable' : 'refused');
    const count = { services: 30_000, own: 14 };
    const many = drawPath({ setting: request.setting, request, beat: 2, count });
    expect(labelFaults(many)).toEqual([]);
    if (mode === 'iptables') expect(passedIn(many)).toBe(30_000);
  });

  it('a headless Service', () => {
    const request = call('headless');
    expect(captionsOf(request)).toEqual([
      'send.Headless',
      hooked ? 'track.direct.ebpf' : 'track.direct',
      'arrive.direct',
      'reply.direct',
    ]);
    const picture = drawn(request);
    expect(find(picture, 'backend')).toHaveLength(3);
    expect(textsOf(picture, 'plate')[0]).toMatch(/DNS answer [\d.]+$/);
    const setting = restingPath(w().cluster, { from: CLIENT, service: 'default/headless' })!;
    expect(textsOf(drawPath({ setting }), 'plate')[0]).toContain('no ClusterIP');
  });

  it('40 endpoints: the local one, the picked one and a stack', () => {
    const request = until(
      'many',
      (r) => r.setting.backends[r.answeredBy]!.node.name !== 'worker-1',
    );
    const picture = drawn(request, 'arrive');
    const { name } = request.setting.backends[request.answeredBy]!;
    expect(textsOf(picture, 'backend').slice(1)).toEqual([
      expect.stringContaining(name),
      expect.stringContaining('38 more'),
    ]);
    const local = request.setting.backends.findIndex((b) => b.node.name === 'worker-1');
    const single = [local, request.answeredBy];
    const stack = [0, 1, 2].find((i) => !single.includes(i))!;
    const odds = [...single, stack]
      .sort((a, b) => a - b)
      .map((i) => (i === 39 ? 'rest' : `1/${40 - i}${i === stack ? '…' : ''}`));
    if (mode === 'iptables') expect(textsOf(picture, 'odds')).toEqual(odds);
    if (mode === 'ipvs') expect(find(picture, 'ticks')[0]!.attributes['pathLength']).toBe('40');
  });

  it('one endpoint, and two of which none is local', () => {
    const one = call('one');
    expect(captionsOf(one)).toContain('pick.only');
    expect(find(drawn(one, 'arrive'), 'backend')).toHaveLength(1);
    const texts = textsOf(drawn(call('far'), 'arrive'), 'text');
    expect(texts).toEqual(expect.arrayContaining(['worker-1', 'worker-2', 'worker-3']));
  });

  it('a 5xx answer is a failure', () => {
    const request = call('sick');
    const picture = drawn(request);
    expect(request).toMatchObject({ status: 503, ok: false, answeredBy: 0 });
    expect([find(picture, 'slot-failed').length, find(picture, 'slot').length]).toEqual([1, 0]);
  });

  it('long names and addresses fit', () => {
    drawn(call(`${LONG}:18080`, { at: 'pod', name: `default/${LONG}-client` }), 'arrive');
  });

  it('[WO50] twelve requests at once each get the Pod that answered them', () => {
    const roots = Array.from({ length: 12 }, () => w().start(CLIENT, 'http://web'));
    w().run(1);
    const requests = roots.flatMap((root) => requestPaths(w().cluster, root));
    const hosts = roots.map(
      (root) => /Hostname: (\S+)/.exec(w().cluster.traffic.result(root)!.output.stdout)![1],
    );
    expect(requests.map((r) => r.setting.backends[r.answeredBy]!.name)).toEqual(hosts);
    const tally = requests.reduce(tallied, NO_TALLY);
    const request = requests.at(-1)!;
    const picture = drawPath({ setting: request.setting, request, tally, beat: 'quick' });
    const slots = find(picture, 'backend').map((card) => find(card, 'slot').length);
    expect(slots.reduce((a, b) => a + b)).toBe(12);
    if (proxied || mode === 'ipvs') expect(slots).toEqual([4, 4, 4]);
  });

  it('[WO50] curl and wget in a container, without their DNS packets', () => {
    const command = ['sh', '-c', 'curl -s web; wget -qO- one'];
    const path = '/api/v1/namespaces/default/pods/client/exec';
    const headers = { upgrade: 'websocket' };
    const { root } = w().cluster.kubectl.ask({ method: 'POST', path, query: { command }, headers });
    const requests = requestPaths(w().cluster, root);
    expect(requests.map((r) => [r.setting.client.name, r.setting.service.name, r.answer])).toEqual([
      ['client', 'web', '200 OK'],
      ['client', 'one', '200 OK'],
    ]);
  });

  if (mode !== 'ipvs') return;
  it.each(['lc', 'sh', 'mh'] as const)('the scheduler %s', (scheduler) => {
    w().mode('ipvs', scheduler);
    const request = call('web');
    expect(captionsOf(request)).toContain(scheduler === 'lc' ? 'pick.least' : `pick.${scheduler}`);
    expect(textsOf(drawn(request, 'pick'), 'text')).toContain(scheduler);
  });
});

describe.each(sweep<Dataplane[]>([...DATAPLANES], ['nftables']))(
  'random Services and clients in the mode %s',
  (mode) => {
    it('[WO50] are drawn as their hops were recorded', () => {
      const w = new PathWorld(11 + DATAPLANES.indexOf(mode));
      const draw = (n: number): number => w.cluster.sim.prng.int(n);
      const names = Array.from({ length: 8 }, (_, i) => `${'azk'[draw(3)]}-${i}`);
      for (const name of names)
        w.service(
          name,
          Array.from({ length: 1 + draw(6) }, () => 1 + draw(3)),
        );
      for (const worker of [1, 2, 3]) w.pod(`client-${worker}`, worker);
      w.run(20);
      w.mode(mode);
      for (let i = 0; i < 24; i++) {
        const n = 1 + draw(3);
        const from: TrafficFrom =
          draw(4) === 0
            ? { at: 'node', name: `worker-${n}` }
            : { at: 'pod', name: `default/client-${n}` };
        const { address } = restingPath(w.cluster, {
          from,
          service: `default/${names[draw(8)]}`,
        })!.service;
        const request = w.curl(from, `http://${address}`);
        const syns = w.flights(request.root, 'SYN');
        const rules = syns[0]!.hops.flatMap((h) => h.rules);
        const endpoint = `${syns.at(-1)!.packet.dst}:80`;
        const picture =
          i % 6 === 0
            ? drawn(request, 'arrive')
            : drawPath({ setting: request.setting, request, beat: 4 });
        const [, host = ''] = /Hostname: (\S+)/.exec(
          w.cluster.traffic.result(request.root)!.output.stdout,
        )!;
        const lit = find(picture, 'backend').filter((card) => find(card, 'lit').length > 0);
        const [card = ''] = lit.flatMap((c) => textsOf(c, 'backend'));
        const number = card.split(' ').at(-1)!;
        expect(card).toContain(`${host} ${syns.at(-1)!.packet.dst} 1 `);
        expect(textsOf(picture, 'flag')[0]).toContain(endpoint);
        expect(textsOf(picture, 'plate')[0]).toContain(address);
        const spots = ruleSpots(
          new Drawing({ setting: request.setting, request, count: { services: 10, own: 10 } }),
        );
        const texts = spots.map((s) => s.rule.text);
        if (mode === 'iptables') {
          const rung = rules.find((r) => r.chain === 'KUBE-SERVICES')!;
          expect(passedIn(picture)).toBe(rung.index);
          expect(textsOf(picture, 'matched')[0]).toContain(address);
          // The chain's first rule marks packets from outside the Pods' range.
          const pick = rules.findLast((r) => r.chain.startsWith('KUBE-SVC-'))!;
          expect(request.answeredBy + 1).toBe(pick.index);
          const target = pick.text.split(' ').at(-1)!;
          expect(spots.find((s) => s.kind === 'exit' && s.name === number)!.rule.text).toContain(
            target,
          );
        } else if (mode === 'nftables') {
          const choices = rules
            .find((r) => r.text.includes('numgen'))!
            .text.matchAll(/(\d+) : (\S+) \./g);
          const place = [...choices].find((m) => `${m[2]}:80` === endpoint)![1];
          expect(find(picture, 'path-die')[0]!.attributes['data-face']).toBe(
            String(Number(place) + 1),
          );
          expect(textsOf(picture, 'found')).toEqual([
            `${address} → ${request.setting.service.name}`,
          ]);
          expect(find(picture, 'other-key')).toHaveLength(4);
          expect(texts[0]).toContain(address.replace(':', ' . tcp . '));
        } else if (mode === 'ebpf') {
          const [, slot, entry] = rules;
          expect(find(picture, 'path-die')[0]!.attributes['data-face']).toBe(String(slot!.index));
          expect(textsOf(picture, 'found')[1]).toBe(`ID ${entry!.index}`);
          expect(texts).toEqual(expect.arrayContaining(rules.map(({ text }) => text)));
        } else if (mode === 'ipvs') {
          expect(hitOf(picture, 'contact')).toEqual([number]);
          expect(texts[0]).toContain(rules.find((r) => r.table === 'ipvs')!.text);
          expect(texts).toContain(`-> ${endpoint}`);
        } else {
          expect(hitOf(picture, 'turn')).toEqual([number]);
          const portal = rules.find((r) => r.chain.startsWith('KUBE-PORTALS-'))!;
          expect(passedIn(picture)).toBe(portal.index);
          expect(texts.at(-1)).toContain(String(syns[0]!.packet.dport));
        }
      }
    });
  },
);

it('[WO50] a ladder of thousands of Services has the first rule, thin rungs and the match, which add up to the recorded rule', () => {
  const preset = { nodes: 30, pods: 2400, services: 2400 };
  const c = openPreset({
    seed: 4,
    controlPlanes: [controlPlaneMachine(0)],
    workers: [],
    addons: true,
    preset,
  });
  const { services } = c.kernels[1]!.kernel.state.source!;
  const from = { at: 'node', name: 'worker-1' } as const;
  for (const { metadata } of [services[1500]!, services.at(-1)!]) {
    const setting = restingPath(c, { from, service: `${metadata!.namespace}/${metadata!.name}` })!;
    const root = c.command({
      do: 'traffic',
      from,
      command: ['curl', '-m1', setting.service.address],
    });
    c.sim.runUntil(c.sim.now + SECOND / 10);
    const [request] = requestPaths(c, root);
    const picture = drawn(request!, 'find');
    expect(setting.own).toBeGreaterThan(1000);
    expect(passedIn(picture)).toBe(setting.own);
    expect(find(picture, 'rung')).toHaveLength(2);
  }
});

it('a request that came before the rules of its Pods says so, and no wire leads to them', () => {
  const w = new PathWorld(5);
  w.service('web', []);
  w.run(20);
  const from = { at: 'node', name: 'worker-1' } as const;
  const { address } = restingPath(w.cluster, { from, service: 'default/web' })!.service;
  const { root } = w.curl(from, `http://${address}`);
  w.pod('web-0', 2, 'web');
  w.run(20);
  const request = requestPaths(w.cluster, root)[0]!;
  expect(captionsOf(request).slice(1)).toEqual([
    'find.noRule',
    'stop.unwritten',
    'stopped.refused',
  ]);
  const d = new Drawing({ setting: request.setting, request, count: { services: 4, own: 4 } });
  expect([d.cards.length, d.exits.length]).toEqual([1, 0]);
  expect(find(drawn(request), 'matched')).toEqual([]);
});

it('[WO50] rules that an earlier mode left behind are drawn as that mode, and replaced ones not at all', () => {
  const w = new PathWorld(5);
  w.service('web', [1, 2], { type: 'NodePort', ports: [{ port: 80, nodePort: 30_080 }] });
  w.run(20);
  restartInMode(w.cluster, 'userspace');
  const request = w.curl(OUTSIDE, `http://${w.cluster.machines[1]!.ip}:30080`);
  expect(request.setting).toMatchObject({ mode: 'iptables', leftover: true });
  expect(textsOf(drawn(request, 'find'), 'text')).toContain('rules left behind');
  const last = viewBeats(request, false, { services: 3, own: 3 }).at(-1);
  expect(last).toMatchObject({ caption: 'path:rest.leftover', params: { mode: 'iptables' } });
  expect(whyUnrated(wholeRequests(w.cluster, request.root)[0]!)).toBe('leftover');
  expect(rulesAnswer(w.cluster, 'worker-1')!.hasLeftovers).toBe(true);
  w.mode('nftables');
  expect(requestPaths(w.cluster, request.root)).toEqual([]);
});
