import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Namespace } from '../../api/core/namespace/fields.ts';
import type { Pod } from '../../api/core/pod/fields.ts';
import type { LabelSelector } from '../../api/meta/ObjectMeta.ts';
import type {
  NetworkPolicy,
  NetworkPolicyPeer,
  NetworkPolicyPort,
} from '../../api/networking/networkpolicy/fields.ts';
import { judgePolicies } from '../../network/cni/policy/judgePolicies.ts';
import type { Tuple } from '../../network/kernel/Conntrack.ts';
import type { PolicyWorld } from './compilePolicies.ts';
import { compilePolicies, policyTable } from './compilePolicies.ts';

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
