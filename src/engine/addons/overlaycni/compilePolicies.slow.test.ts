import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Namespace } from '../../api/core/namespace/fields.ts';
import type { Pod } from '../../api/core/pod/fields.ts';
import type { LabelSelector, KubeObject } from '../../api/meta/ObjectMeta.ts';
import type {
  NetworkPolicy,
  NetworkPolicyPeer,
  NetworkPolicyPort,
} from '../../api/networking/networkpolicy/fields.ts';
import { judgePolicies } from '../../network/cni/policy/judgePolicies.ts';
import type { Tuple } from '../../network/kernel/Conntrack.ts';
import type { PolicyWorld } from './compilePolicies.ts';
import { compilePolicies, policyTable } from './compilePolicies.ts';
import type { ApiRequest } from '../../api/Request.ts';
import type { Cluster } from '../../Cluster.ts';
import { Informer } from '../../client/Informer.ts';
import type { PolicyTable } from '../../network/cni/policy/PolicyTable.ts';
import { MS, SECOND } from '../../sim/time.ts';
import { withAddress } from './podAddress.ts';
import { chainedWorkloads } from '../../../tooling/testing/chainedWorkloads.ts';
import { networked, post } from '../../../tooling/testing/networkWorld.ts';
import type { Actor } from '../../sim/Actor.ts';

type Labels = Readonly<Record<string, string>>;

/** Evaluates the generated selectors as the API documentation defines them. */
function chosen(s: LabelSelector, labels: Labels): boolean {
  for (const [k, v] of Object.entries(s.matchLabels ?? {})) if (labels[k] !== v) return false;
  for (const { key = '', operator, values = [] } of s.matchExpressions ?? []) {
    const has = key in labels;
    if (operator === 'Exists' && !has) return false;
    if (operator === 'DoesNotExist' && has) return false;
    if (operator === 'In' && !(has && values.includes(labels[key]!))) return false;
    if (operator === 'NotIn' && has && values.includes(labels[key]!)) return false;
  }
  return true;
}

/** Whether an address is in a block such as 10.0.0.0/29, by arithmetic on the last byte. */
function inBlock(cidr: string, ip: string): boolean {
  const [base = '', bits = ''] = cidr.split('/');
  const last = (x: string): number => Number(x.slice(x.lastIndexOf('.') + 1));
  const size = 2 ** (32 - Number(bits));
  const net = (x: string): string => x.slice(0, x.lastIndexOf('.'));
  return net(base) === net(ip) && Math.floor(last(base) / size) === Math.floor(last(ip) / size);
}

/** Reference implementation: decides connections Pod by Pod, without tables or address sets. */
class Plain {
  readonly #w: PolicyWorld;

  constructor(w: PolicyWorld) {
    this.#w = w;
  }

  #podAt(ip: string): Pod | undefined {
    return this.#w.pods.find((p) => p.status!.podIP === ip);
  }

  #isPeer(peer: NetworkPolicyPeer, own: string, ip: string): boolean {
    if (peer.ipBlock) {
      const { cidr = '', except = [] } = peer.ipBlock;
      return inBlock(cidr, ip) && except.every((e) => !inBlock(e, ip));
    }
    const pod = this.#podAt(ip);
    if (!pod) return false;
    const home = this.#w.namespaces.find((n) => n.metadata!.name === pod.metadata!.namespace)!;
    const inside = peer.namespaceSelector
      ? chosen(peer.namespaceSelector, home.metadata!.labels!)
      : home.metadata!.name === own;
    return inside && (!peer.podSelector || chosen(peer.podSelector, pod.metadata!.labels!));
  }

  #isPort({ port, endPort, protocol }: NetworkPolicyPort, t: Tuple): boolean {
    if (protocol!.toLowerCase() !== t.protocol) return false;
    if (port === undefined) return true;
    if (typeof port === 'number') return t.dport >= port && t.dport <= (endPort ?? port);
    const ports = this.#podAt(t.dst)?.spec!.containers![0]!.ports ?? [];
    return ports.some(
      (p) =>
        p.name === port && p.containerPort === t.dport && p.protocol!.toLowerCase() === t.protocol,
    );
  }

  #side(direction: 'Ingress' | 'Egress', ip: string, peer: string, t: Tuple): boolean {
    const pod = this.#podAt(ip);
    const isolating = this.#w.policies.filter(
      (p) =>
        pod !== undefined &&
        p.metadata!.namespace === pod.metadata!.namespace &&
        p.spec!.policyTypes!.includes(direction) &&
        chosen(p.spec!.podSelector!, pod.metadata!.labels!),
    );
    if (isolating.length === 0) return true;
    return isolating.some((p) => {
      const own = p.metadata!.namespace!;
      const rules =
        direction === 'Ingress'
          ? (p.spec!.ingress ?? []).map((r) => ({ peers: r.from ?? [], ports: r.ports ?? [] }))
          : (p.spec!.egress ?? []).map((r) => ({ peers: r.to ?? [], ports: r.ports ?? [] }));
      return rules.some(
        (r) =>
          (r.peers.length === 0 || r.peers.some((x) => this.#isPeer(x, own, peer))) &&
          (r.ports.length === 0 || r.ports.some((x) => this.#isPort(x, t))),
      );
    });
  }

  allows(t: Tuple): boolean {
    if (t.src === t.dst) return true;
    return this.#side('Egress', t.src, t.dst, t) && this.#side('Ingress', t.dst, t.src, t);
  }
}

const NAMESPACES = ['a', 'b', 'c'] as const;
const value = fc.constantFrom('1', '2');
const labels = fc.record({ x: value, y: value }, { requiredKeys: [] });
const expression = fc.record({
  key: fc.constantFrom('x', 'y'),
  operator: fc.constantFrom('In' as const, 'NotIn' as const),
  values: fc.array(value, { minLength: 1, maxLength: 2 }),
});
const presence = fc.record({
  key: fc.constantFrom('x', 'y'),
  operator: fc.constantFrom('Exists' as const, 'DoesNotExist' as const),
});
const selector: fc.Arbitrary<LabelSelector> = fc.record(
  {
    matchLabels: labels,
    matchExpressions: fc.array(fc.oneof(expression, presence), { maxLength: 1 }),
  },
  { requiredKeys: [] },
);
const protocol = fc.constantFrom('TCP' as const, 'UDP' as const);
const number = fc.constantFrom(80, 81, 82, 90);
const block = fc.record({
  cidr: fc.constantFrom('10.0.0.0/24', '10.0.0.0/29', '10.0.0.8/30', '10.9.9.0/24'),
  except: fc.array(fc.constantFrom('10.0.0.0/30', '10.0.0.2/31'), { maxLength: 1 }),
});
const peer: fc.Arbitrary<NetworkPolicyPeer> = fc.oneof(
  fc.record({ ipBlock: block }),
  fc.record({ podSelector: selector }),
  fc.record({ namespaceSelector: selector }),
  fc.record({ podSelector: selector, namespaceSelector: selector }),
);
const port: fc.Arbitrary<NetworkPolicyPort> = fc.oneof(
  fc.record({ protocol }),
  fc.record({ protocol, port: fc.constantFrom(80, 'web', 'dns') }),
  fc.record({ protocol, port: fc.constant(80), endPort: fc.constant(82) }),
);
const peers = fc.array(peer, { maxLength: 2 });
const ports = fc.array(port, { maxLength: 2 });
const types = fc.constantFrom(['Ingress'], ['Egress'], ['Ingress', 'Egress']);

const pod = fc.record({
  namespace: fc.constantFrom(...NAMESPACES),
  labels,
  web: number,
  dns: protocol,
});

const policy = fc.record({
  namespace: fc.constantFrom(...NAMESPACES),
  podSelector: selector,
  policyTypes: types,
  ingress: fc.array(fc.record({ from: peers, ports }), { maxLength: 2 }),
  egress: fc.array(fc.record({ to: peers, ports }), { maxLength: 2 }),
});

const world: fc.Arbitrary<PolicyWorld> = fc
  .record({
    pods: fc.array(pod, { minLength: 2, maxLength: 10 }),
    policies: fc.array(policy, { minLength: 1, maxLength: 5 }),
    names: fc.tuple(labels, labels, labels),
  })
  .map(({ pods, policies, names }) => ({
    pods: pods.map((p, i): Pod => ({
      metadata: { name: `p${i}`, uid: `${i}`, namespace: p.namespace, labels: p.labels },
      spec: {
        containers: [
          {
            name: 'c',
            ports: [
              { name: 'web', containerPort: p.web, protocol: 'TCP' },
              { name: 'dns', containerPort: 90, protocol: p.dns },
            ],
          },
        ],
      },
      status: { phase: 'Running', podIP: `10.0.0.${i}` },
    })),
    policies: policies.map(
      ({ namespace, ...spec }, i) =>
        ({ metadata: { name: `n${i}`, namespace }, spec }) as NetworkPolicy,
    ),
    namespaces: names.map((l, i): Namespace => ({ metadata: { name: NAMESPACES[i]!, labels: l } })),
  }));

const packet: fc.Arbitrary<Tuple> = fc.record({
  protocol: fc.constantFrom('tcp' as const, 'udp' as const),
  src: fc.nat(11).map((n) => `10.0.0.${n}`),
  sport: fc.constant(40_000),
  dst: fc.nat(11).map((n) => `10.0.0.${n}`),
  dport: number,
});

describe('NetworkPolicies', () => {
  it('[AD1] tables in the kernels decide as the policies read', () => {
    const both = fc.tuple(world, fc.array(packet, { minLength: 20, maxLength: 20 }));
    let refused = 0;
    const property = fc.property(both, ([w, packets]) => {
      const compiled = compilePolicies(w);
      const table = policyTable(
        compiled,
        w.pods.map((p) => [p.status!.podIP!, p] as const),
      );
      const plain = new Plain(w);
      for (const t of packets) {
        const verdicts = judgePolicies(table, t);
        const allowed = verdicts.every((v) => v.allowedBy !== undefined);
        expect(allowed).toBe(plain.allows(t));
        if (!allowed) refused++;
      }
    });
    fc.assert(property, { numRuns: 300, seed: 7 });
    expect(refused).toBeGreaterThan(300);
  });

  it('[AD2] Pods in the network of their node, and Pods that have ended, are no peers', () => {
    const at = (name: string, rest: Partial<Pod>): Pod => ({
      metadata: { name, namespace: 'a', labels: {} },
      ...rest,
    });
    const pods = [
      at('host', { spec: { hostNetwork: true }, status: { podIP: '10.0.0.21' } }),
      at('ended', { status: { phase: 'Succeeded', podIP: '10.244.0.5' } }),
      at('here', { status: { phase: 'Running', podIP: '10.244.0.6' } }),
    ];
    const from = [{ podSelector: {} }];
    const spec = { podSelector: {}, policyTypes: ['Ingress' as const], ingress: [{ from }] };
    const [compiled] = compilePolicies({
      policies: [{ metadata: { name: 'n', namespace: 'a' }, spec }],
      pods,
      namespaces: [],
    });
    expect(compiled!.ingress!.rules).toEqual([{ peers: [{ ips: { '10.244.0.6': true } }] }]);
  });
});

const NAMES = ['p', 'q', 'r', 's'];
const HEADERS = { 'content-type': 'application/json-patch+json' };
const podsIn = (namespace: string): string => `/api/v1/namespaces/${namespace}/pods`;
const policiesIn = (namespace: string): string =>
  `/apis/networking.k8s.io/v1/namespaces/${namespace}/networkpolicies`;
const replacing = (path: string, field: string, to: object): ApiRequest => ({
  method: 'PATCH',
  path,
  headers: HEADERS,
  body: [{ op: 'add', path: field, value: to }],
});

/** Blocks and ports that the API server accepts and Pods of a cluster can match. */
function validSpec({ namespace: _, ...spec }: { namespace: string }): object {
  const text = JSON.stringify(spec).replaceAll(/"cidr":.*?\]/g, '"cidr":"10.244.1.0/24"');
  return JSON.parse(text) as object;
}

/** The requests of one random change; some are refused, because the object exists or does not. */
const change: fc.Arbitrary<readonly ApiRequest[]> = fc
  .tuple(fc.nat(9), fc.constantFrom(...NAMES), pod, policy)
  .map(([kind, name, p, n]) => {
    const [own, rule] = [`${podsIn(p.namespace)}/${name}`, `${policiesIn(n.namespace)}/${name}`];
    const named = [{ name: 'web', containerPort: p.web }];
    const spec = { containers: [{ name: 'c', image: 'nginx', ports: named }] };
    const body = { metadata: { name, labels: p.labels }, spec };
    if (kind < 3) return [{ method: 'POST', path: podsIn(p.namespace), body }];
    if (kind < 5) return [replacing(own, '/metadata/labels', p.labels)];
    if (kind === 5) return [{ method: 'DELETE', path: own }];
    if (kind === 6) return [{ method: 'DELETE', path: rule }];
    if (kind === 7)
      return [replacing(`/api/v1/namespaces/${p.namespace}`, '/metadata/labels', p.labels)];
    const created = { metadata: { name }, spec: validSpec(n) };
    return [
      { method: 'POST', path: policiesIn(n.namespace), body: created },
      replacing(rule, '/spec', created.spec),
    ];
  });

const isListing = (agent: Actor): boolean =>
  [...agent.parts.values()].some((p) => p instanceof Informer && p.state.running && !p.synced);

/** Compiles a node's table from its agent's caches, as if for the first time. */
function tableFromScratch(c: Cluster, node: number): PolicyTable | null {
  const cached = <T extends KubeObject>(name: string): T[] =>
    (c.agents[node]!.parts.get(name) as Informer<T>).list();
  const [policies, pods] = [cached<NetworkPolicy>('policies'), cached<Pod>('pods')];
  if (policies.length === 0) return null;
  const namespaces = cached<Namespace>('namespaces');
  const { leases } = c.runtimes[node]!.cni.state;
  const local = leases.keys().flatMap((ip) => {
    const owner = pods.find((p) => p.metadata!.uid === leases.get(ip));
    return owner ? [[ip, owner] as const] : [];
  });
  return policyTable(compilePolicies({ policies, pods: pods.map(withAddress), namespaces }), local);
}

describe('tables that follow changes', () => {
  it('[AD86] equal those from scratch, also on a node that lags and after a keyframe is loaded', () => {
    const c = networked(3);
    for (const name of NAMESPACES) post(c, '/api/v1/namespaces', { metadata: { name } });
    c.command({ do: 'fault', fault: { kind: 'link', target: 'worker-2', latencyMs: 150 } });
    const tables = new Set<string>();
    let saved = c.save();
    fc.sample(change, { numRuns: 240, seed: 5 }).forEach((requests, i) => {
      if (i % 80 === 50) saved = c.save();
      if (i % 80 === 60) c.load(saved);
      for (const request of requests) c.command({ do: 'request', ...request });
      const until = c.sim.now + (i % 3) * 400 * MS;
      while (c.sim.step(until)) {
        const node = c.agents.findIndex(({ id }) => id === c.sim.current.to);
        if (c.sim.current.what !== 'policyAgent.sync' || isListing(c.agents[node]!)) continue;
        const { table } = c.kernels[node]!.firewall.state;
        expect(table, `change ${i}, node ${node}`).toEqual(tableFromScratch(c, node));
        tables.add(JSON.stringify(table));
      }
      c.sim.idleUntil(until);
    });
    expect(c.sim.faults).toEqual([]);
    expect(tables.size).toBeGreaterThan(50);
  });

  it('[AD87] ten times the workloads with policies take at most twelve times the visits', () => {
    const [few, many] = [10, 100].map((count) => {
      const c = networked(1);
      for (const { path, body } of chainedWorkloads(count)) post(c, path, body);
      c.sim.runUntil(c.sim.now + 40 * SECOND);
      const rows = c.kernels.flatMap((k) => Object.keys(k.firewall.state.table ?? {}));
      expect(rows).toHaveLength(count);
      return c.agents[0]!.policies.visits;
    });
    expect(few).toBeGreaterThan(10);
    expect(many).toBeLessThanOrEqual(12 * few!);
  });
});
