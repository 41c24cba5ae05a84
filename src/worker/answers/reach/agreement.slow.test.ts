import { describe, expect, it } from 'vitest';
import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import type { ExecResult } from '../../../engine/api/Request.ts';
import { connectionCosts } from '../../../engine/network/latency/connectionCosts.ts';
import { Walker } from '../../../engine/network/path/Walker.ts';
import { Prng } from '../../../engine/sim/Prng.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import type { ReachCase, ReachParty } from '../../../protocol/reach.ts';
import { networked, post } from '../../../tooling/testing/networkWorld.ts';
import { ClusterIndex } from '../../read/ClusterIndex.ts';
import { objectKey } from '../../read/StoredObjects.ts';
import { sourceOf } from '../../simulated/sourceOf.ts';
import { reachCases, reachMatrix } from './reachAnswers.ts';

const ROUNDS = 24;
const PORTS = ['80/tcp', '81/tcp', '80/udp'];
const HOST_PORTS = ['90/tcp'];
const NAMESPACES = ['x', 'y'];

const c = networked(3);
const run = (seconds: number): void => c.sim.runUntil(c.sim.now + seconds * SECOND);

function podSpec(ports: readonly string[], http: number, more: object) {
  const env = ports
    .map((port) => port.toUpperCase().split('/'))
    .map(([port, protocol]) => ({ name: `SERVE_${protocol}_PORT_${port}`, value: 'hi' }));
  const image = 'registry.k8s.io/e2e-test-images/agnhost:2.63.0';
  const named = [{ name: 'http', containerPort: http }];
  return { containers: [{ name: 'c', image, args: ['porter'], env, ports: named }], ...more };
}

/** In each Namespace: `a` with two Pods that differ in a label, `b`, and `c` on the same node. */
function populate(): readonly Pod[] {
  for (const name of NAMESPACES) {
    post(c, '/api/v1/namespaces', { metadata: { name, labels: { team: name } } });
    run(2);
    const pods = `/api/v1/namespaces/${name}/pods`;
    const template = { metadata: { labels: { app: 'a' } }, spec: podSpec(PORTS, 80, {}) };
    post(c, `/apis/apps/v1/namespaces/${name}/statefulsets`, {
      metadata: { name: 'a' },
      spec: { replicas: 2, selector: { matchLabels: { app: 'a' } }, template },
    });
    for (const app of ['b', 'c']) {
      const spec = podSpec(PORTS, 81, { nodeName: 'worker-1' });
      post(c, pods, { metadata: { name: app, labels: { app } }, spec });
    }
  }
  const spec = podSpec(HOST_PORTS, 90, { nodeName: 'worker-1', hostNetwork: true });
  post(c, '/api/v1/namespaces/x/pods', { metadata: { name: 'h', labels: { app: 'b' } }, spec });
  run(40);
  return NAMESPACES.flatMap(
    (name) => ClusterIndex.of(sourceOf(c)).objects.list('pods', name) as Pod[],
  );
}

const pods = populate();
const keyOf = (pod: Pod): string => objectKey(pod as never);
const portsOf = (pod: Pod): readonly string[] => (pod.spec!.hostNetwork ? HOST_PORTS : PORTS);

function randomSpec(prng: Prng): object {
  const pick = <T>(...items: readonly T[]): T => items[prng.between(0, 9999) % items.length]!;
  const some = <T>(make: () => T): T[] => Array.from({ length: pick(0, 1, 1, 2) }, make);
  const selector = () =>
    pick<object>(
      {},
      { matchLabels: { app: pick('a', 'b', 'c') } },
      { matchLabels: { 'apps.kubernetes.io/pod-index': pick('0', '1') } },
      { matchExpressions: [{ key: 'app', operator: pick('In', 'NotIn'), values: ['a', 'c'] }] },
      { matchExpressions: [{ key: 'apps.kubernetes.io/pod-index', operator: 'DoesNotExist' }] },
    );
  const address = (): string => `${pick(...pods).status!.podIP}/32`;
  const peer = () =>
    pick<object>(
      { podSelector: selector() },
      { namespaceSelector: pick({}, { matchLabels: { team: pick(...NAMESPACES) } }) },
      {
        namespaceSelector: { matchLabels: { team: pick(...NAMESPACES) } },
        podSelector: selector(),
      },
      { ipBlock: { cidr: '0.0.0.0/0', except: [pick(address(), '8.8.0.0/16')] } },
      { ipBlock: { cidr: pick(address(), '8.0.0.0/8') } },
    );
  const port = () =>
    pick<object>(
      { port: pick(80, 81, 90), protocol: pick('TCP', 'UDP') },
      { port: 'http' },
      { port: 81, endPort: 90 },
      { protocol: 'UDP' },
    );
  return {
    podSelector: selector(),
    policyTypes: pick(['Ingress'], ['Ingress'], ['Egress'], ['Ingress', 'Egress']),
    ingress: some(() => ({ from: some(peer), ports: some(port) })),
    egress: some(() => ({ to: some(peer), ports: some(port) })),
  };
}

/** Runs `agnhost connect` from every Pod to every port. Returns `sender address port` of those that pass. */
function connectAll(): ReadonlySet<string> {
  const targets = pods.flatMap((to) =>
    portsOf(to).map((port) => [to.status!.podIP, port] as const),
  );
  const script = targets.map(([ip, port]) => {
    const [number, protocol] = port.split('/');
    return `/agnhost connect ${ip}:${number} --protocol=${protocol} --timeout=20ms && echo ${ip} ${port}`;
  });
  return new Set(
    pods.flatMap((from) => {
      const { namespace, name } = from.metadata!;
      const { response } = c.kubectl.ask({
        method: 'POST',
        path: `/api/v1/namespaces/${namespace}/pods/${name}/exec`,
        query: { command: ['sh', '-c', script.join('\n')] },
        headers: { upgrade: 'websocket' },
      });
      return (response.body as ExecResult).stdout
        .split('\n')
        .map((line) => `${keyOf(from)} ${line}`);
    }),
  );
}

/** Sends a first packet to where no `porter` answers, and returns whether a kernel drops it. */
function isDropped({ pod: key, address, port, protocol }: ReachCase['example']): boolean {
  const { spec, status } = ClusterIndex.of(sourceOf(c)).objects.get(key) as Pod;
  const { prng, now } = c.sim;
  const origin = { from: spec!.hostNetwork ? 'host' : 'pod', machine: spec!.nodeName! } as const;
  const sport = prng.between(1024, 30_000);
  const packet = { protocol, src: status!.podIP!, sport, dst: address, dport: port };
  const walker = new Walker(c.fabric, prng, now, connectionCosts(prng));
  return walker.fly(origin, packet, 'open').end.end === 'dropped';
}

function podsOf({ namespace, name }: ReachParty): readonly Pod[] {
  return pods.filter(({ metadata: m }) => m!.namespace === namespace && m!.name![0] === name);
}

/** Returns for each connection of a cell whether it got through. */
function measured(passed: ReadonlySet<string>, row: ReachParty, column: ReachParty): boolean[] {
  const pairs = podsOf(row).flatMap((from) => podsOf(column).map((to) => [from, to] as const));
  return pairs
    .filter(([from, to]) => from !== to || pairs.length === 1)
    .flatMap(([from, to]) =>
      portsOf(to).map((port) => passed.has(`${keyOf(from)} ${to.status!.podIP} ${port}`)),
    );
}

describe('the matrix and real packets', () => {
  it('[WO80] agree for random policies, which meet every kind of reason and of count', () => {
    const seen = new Set<string>();
    for (let seed = 1; seed <= ROUNDS; seed++) {
      const prng = new Prng(seed);
      for (const namespace of NAMESPACES) {
        const path = `/apis/networking.k8s.io/v1/namespaces/${namespace}/networkpolicies`;
        c.kubectl.ask({ method: 'DELETE', path });
        for (const name of ['p', 'q'])
          post(c, path, { metadata: { name }, spec: randomSpec(prng) });
      }
      run(2);
      const passed = connectAll();
      for (const namespace of NAMESPACES) {
        const { rows, columns, cells } = reachMatrix(c, namespace);
        const all = rows.flatMap((row, i) =>
          columns.map((to, j) => [row, to, cells[i]![j]!] as const),
        );
        for (const [row, column, { passage, share }] of all) {
          if (row.role === 'outside') continue;
          const where = `seed ${seed}: ${row.key} → ${column.key}`;
          const cases = reachCases(c, { namespace, from: row.key, to: column.key });
          for (const each of cases) {
            expect(isDropped(each.example), where).toBe(each.passage === 'dropped');
            seen.add(each.egress.because).add(each.ingress.because);
          }
          const real = measured(passed, row, column);
          if (real.length === 0) continue;
          const part = real.filter(Boolean).length / real.length;
          const claimed = {
            open: 1,
            allowed: 1,
            dropped: 0,
            partly: share && share.passing / share.of,
          };
          expect(claimed[passage], where).toBeCloseTo(part);
          if (share) seen.add(share.unit);
        }
      }
    }
    expect([...seen].sort().join(' ')).toBe(
      'connections hostNetwork noRule node outside peer port ports receivers rule self senders unselected',
    );
  });
});
