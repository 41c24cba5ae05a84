import { beforeAll, describe, expect, it } from 'vitest';
import type { TrafficFrom } from '../../../../engine/api/ClusterCommand.ts';
import { captionsOf, drawn } from '../../../../tooling/testing/drawnPath.ts';
import { post } from '../../../../tooling/testing/networkWorld.ts';
import { find, textsOf } from '../../../../tooling/testing/pathMarkup.ts';
import { PathWorld } from '../../../../tooling/testing/PathWorld.ts';
import { restingPath } from '../../../../worker/answers/path/pathSetting.ts';
import { requestPaths } from '../../../../worker/answers/path/requestPaths.ts';
import { wholeRequests } from '../../../../worker/answers/path/wholeRequests.ts';
import { explainedRules, rulesAnswer } from '../../../../worker/answers/traffic/rulesAnswer.ts';
import { REQUEST_LEGS } from '../../../base/stores/requestLegs.ts';
import { absenceOf, legState } from '../legs/legStates.ts';
import { beatsOf } from './steps.ts';

const CLIENT: TrafficFrom = { at: 'pod', name: 'default/client' };
const OUTSIDE: TrafficFrom = { at: 'outside' };
const PODS = '/api/v1/namespaces/default/pods';
const DAEMON_SETS = '/apis/apps/v1/namespaces/kube-system/daemonsets';

// The cases that all modes share are in PathPicture.slow.test.ts.
describe('[WO50] the path in the mode ebpf', () => {
  let w: PathWorld;
  let kubeProxy: object;
  beforeAll(() => {
    w = new PathWorld(2);
    w.pod('client', 1);
    const ports = [{ port: 80, nodePort: 30_080 }];
    w.service('web', [1, 2], { type: 'NodePort', clusterIP: '10.96.7.7', ports });
    w.service('near', [2], { internalTrafficPolicy: 'Local' });
    const selector = { app: 'web' };
    w.service('walled', [], {
      type: 'LoadBalancer',
      selector,
      loadBalancerSourceRanges: ['192.0.2.0/30'],
    });
    w.service('slow', [3]);
    const lifecycle = { preStop: { sleep: { seconds: 25 } } };
    post(w.cluster, PODS, {
      metadata: { name: 'leaving', labels: { app: 'slow' } },
      spec: { containers: [{ name: 'c', image: 'traefik/whoami:v1.11', lifecycle }] },
    });
    w.run(20);
    const path = `${DAEMON_SETS}/kube-proxy`;
    kubeProxy = w.cluster.kubectl.ask({ method: 'GET', path }).response.body as object;
    w.mode('ebpf');
  });

  function remove(path: string): void {
    w.cluster.kubectl.ask({ method: 'DELETE', path });
    w.run(5);
  }

  const statesOf = (root: number) =>
    REQUEST_LEGS.map((leg) => legState(wholeRequests(w.cluster, root)[0]!, leg)).join(' ');

  it('changes the address in a call, and then no packet has the ClusterIP', () => {
    const request = w.curl(CLIENT, 'web');
    const pod = request.first.translated.to;
    expect(captionsOf(request).join(' ')).toBe(
      'send.connect find.ebpf pick.ebpf socket arrive.ebpf reply.ebpf',
    );
    const changed = drawn(request, 'dnat');
    expect([find(changed, 'packet'), find(changed, 'DNAT')]).toEqual([[], []]);
    expect(textsOf(changed, 'flag')).toEqual([`connect() 10.96.7.7:80 ${pod}`]);
    const arrived = drawn(request, 'arrive');
    expect(textsOf(arrived, 'flag')[1]).toBe(`to ${pod}`);
    expect(textsOf(arrived, 'conntrack')[0]).toContain(`${request.setting.client.ip} → ${pod}`);
    const { lookup, crossing } = wholeRequests(w.cluster, request.root)[0]!;
    expect(statesOf(request.root)).toBe('passed passed passed');
    expect(lookup).toMatchObject({ server: '10.96.0.10:53', isClusterDns: true });
    expect(JSON.stringify(crossing)).not.toMatch(/10\.96\.|"nat"/);
  });

  it('lets a node, and a Pod that calls a node port, use the hook too', () => {
    const byNode = w.curl({ at: 'node', name: 'worker-3' }, '10.96.7.7');
    expect(textsOf(drawn(byNode, 'arrive'), 'program')[0]).toContain('inside the process');
    const byPort = w.curl(CLIENT, `${w.cluster.machines[3]!.ip}:30080`);
    expect(byPort).toMatchObject({ ok: true, setting: { node: { name: 'worker-1' } } });
    expect(captionsOf(byPort).slice(0, 2)).toEqual(['send.connect.external', 'find.ebpf']);
  });

  it('translates at tc for the outside, and the source only for another node', () => {
    const ways = Array.from({ length: 8 }, () => {
      const request = w.curl(OUTSIDE, `${w.cluster.machines[1]!.ip}:30080`);
      const { node } = request.setting.backends[request.answeredBy]!;
      return [node.name, ...captionsOf(request).slice(3), statesOf(request.root)].join(' ');
    });
    expect(new Set(ways)).toEqual(
      new Set([
        'worker-1 dnat.tc arrive.kept reply.tc skipped passed passed',
        'worker-2 dnat.tc.snat arrive.masqueraded reply.tc skipped passed passed',
      ]),
    );
    const of = { from: OUTSIDE, service: 'default/walled', by: 'LoadBalancer' } as const;
    const dropped = w.curl(OUTSIDE, restingPath(w.cluster, of)!.service.address);
    expect(captionsOf(dropped)).toContain('stop.tc');
    expect(textsOf(drawn(dropped), 'text')).toContain('DROP');
  });

  it('sends nothing if a Local policy leaves no backend', () => {
    const request = w.curl(CLIENT, 'near');
    expect(beatsOf(request).at(-1)).toMatchObject({
      caption: 'path:stopped.unreachable',
      params: { cause: 'noLocal' },
    });
    const picture = drawn(request);
    expect(textsOf(picture, 'flag')).toEqual(['connect() EHOSTUNREACH']);
    expect([find(picture, 'packet'), statesOf(request.root)]).toEqual([
      [],
      'passed failed unreached',
    ]);
  });

  it('picks a terminating backend only if none is active', () => {
    remove(`${PODS}/leaving`);
    const beside = w.curl(CLIENT, 'slow');
    expect(captionsOf(beside)).toContain('pick.active');
    expect(beside.setting.backends.map((b) => b.eligible)).toEqual([true, false]);
    expect(textsOf(drawn(beside), 'backend').join()).toContain('terminating');
    remove(`${PODS}/slow-0`);
    const alone = w.curl(CLIENT, 'slow');
    expect([alone.ok, captionsOf(alone)[2]]).toEqual([true, 'pick.terminating']);
  });

  it('leaves a new ClusterIP untranslated while the agent is stopped, and remembers that later', () => {
    remove(`${DAEMON_SETS}/ebpf-agent`);
    w.service('late', [], { selector: { app: 'web' } });
    w.run(5);
    const request = w.curl(CLIENT, 'late');
    expect(captionsOf(request).slice(1)).toEqual(['find.noEntry', 'stop.stale', 'stopped.timeout']);
    expect(textsOf(drawn(request), 'writer')[0]).toContain('ebpf-agent not running');
    expect(rulesAnswer(w.cluster, 'worker-1')).toMatchObject({ mode: 'ebpf', running: false });
    w.mode('ebpf');
    expect(captionsOf(requestPaths(w.cluster, request.root)[0]!)).toContain('stop.noEntry');
  });

  it('lists the rules that kube-proxy has left beside the maps', () => {
    post(w.cluster, DAEMON_SETS, { ...kubeProxy, metadata: { name: 'kube-proxy' } });
    w.run(10);
    remove(`${DAEMON_SETS}/kube-proxy`);
    expect(rulesAnswer(w.cluster, 'worker-1')).toMatchObject({ mode: 'ebpf', hasLeftovers: true });
    const tables = explainedRules(w.cluster, 'worker-1').map((g) => `${g.table} ${g.isLeftover}`);
    expect([...new Set(tables)]).toEqual(['ebpf undefined', 'nat true', 'filter true']);
    expect(w.curl(CLIENT, 'web').setting).toMatchObject({ mode: 'ebpf', leftover: false });
  });

  it('says that a node has neither rules nor maps', () => {
    remove(`${DAEMON_SETS}/ebpf-agent`);
    w.cluster.command({
      do: 'fault',
      fault: { kind: 'restart', target: 'worker-1', how: 'power' },
    });
    w.run(60);
    const [byAddress, byName] = [w.start(CLIENT, '10.96.7.7'), w.start(CLIENT, 'web')];
    w.run(4);
    expect(statesOf(byAddress)).toBe('skipped failed unreached');
    expect(absenceOf(wholeRequests(w.cluster, byAddress)[0]!, 'service')).toBe(
      'legs:absent.unserved',
    );
    const { queries, last } = wholeRequests(w.cluster, byName)[0]!.lookup!;
    expect(queries[last]!.fault).toMatchObject({ cause: 'untranslated', node: 'worker-1' });
  });
});
