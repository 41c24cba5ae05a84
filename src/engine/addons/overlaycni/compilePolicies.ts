import type { Namespace } from '../../api/core/namespace/fields.ts';
import type { Pod } from '../../api/core/pod/fields.ts';
import { selects } from '../../api/helpers/labelSelector.ts';
import type {
  NetworkPolicy,
  NetworkPolicyPeer,
  NetworkPolicyPort,
} from '../../api/networking/networkpolicy/fields.ts';
import type {
  PeerSet,
  PodPolicies,
  PolicyRule,
  PolicyRules,
  PolicyTable,
  PortMatch,
} from '../../network/cni/policy/PolicyTable.ts';
import type { Transport } from '../../network/netfilter/Netfilter.ts';

/** Inputs of policy compilation. */
export interface PolicyWorld {
  readonly policies: readonly NetworkPolicy[];
  readonly pods: readonly Pod[];
  readonly namespaces: readonly Namespace[];
}

/** A policy with all addresses filled in, for every node alike. */
export interface CompiledPolicy {
  readonly policy: NetworkPolicy;
  /** Absent when the policy does not isolate in this direction. */
  readonly ingress?: PolicyRules;
  readonly egress?: PolicyRules;
}

const PORT_MAX = 65_535;

/** Whether a Pod has an address of its own now. One that has ended gives its address back. */
function hasOwnAddress(p: Pod): boolean {
  const ended = p.status?.phase === 'Succeeded' || p.status?.phase === 'Failed';
  return !ended && !p.spec?.hostNetwork && (p.status?.podIP ?? '') !== '';
}

function transport(p: { readonly protocol?: string }): Transport {
  return (p.protocol ?? 'TCP').toLowerCase() as Transport;
}

/** Returns the number of a named port on each Pod that has it. */
function namedPorts(name: string, protocol: Transport, pods: readonly Pod[]) {
  const named: Record<string, number> = {};
  for (const pod of pods) {
    const ports = (pod.spec?.containers ?? []).flatMap((c) => c.ports ?? []);
    const port = ports.find((x) => x.name === name && transport(x) === protocol);
    if (port?.containerPort !== undefined) named[pod.status!.podIP!] = port.containerPort;
  }
  return named;
}

/** Compiles policies over one state of the cluster. */
class Compiler {
  readonly #pods: readonly Pod[];
  readonly #namespaces: readonly Namespace[];

  constructor({ pods, namespaces }: PolicyWorld) {
    this.#pods = pods.filter(hasOwnAddress);
    this.#namespaces = namespaces;
  }

  #port(p: NetworkPolicyPort): PortMatch {
    const protocol = transport(p);
    const { port, endPort } = p;
    if (port === undefined) return { protocol, from: 0, to: PORT_MAX };
    if (typeof port === 'number') return { protocol, from: port, to: endPort ?? port };
    return { protocol, named: namedPorts(port, protocol, this.#pods) };
  }

  /** A Pod selector alone applies to the policy's own namespace. */
  #peer(p: NetworkPolicyPeer, own: string): PeerSet {
    if (p.ipBlock) return { cidr: p.ipBlock.cidr ?? '', except: p.ipBlock.except ?? [] };
    const { podSelector, namespaceSelector } = p;
    const names = namespaceSelector
      ? this.#namespaces
          .filter((n) => selects(namespaceSelector, n.metadata?.labels))
          .map((n) => n.metadata?.name ?? '')
      : [own];
    const inside = new Set(names);
    const ips: Record<string, true> = {};
    for (const { metadata, status } of this.#pods) {
      if (!inside.has(metadata?.namespace ?? '')) continue;
      if (!podSelector || selects(podSelector, metadata?.labels)) ips[status!.podIP!] = true;
    }
    return { ips };
  }

  /** An empty list of peers or ports matches all of them, as a missing one does. */
  #rule(
    peers: readonly NetworkPolicyPeer[] = [],
    ports: readonly NetworkPolicyPort[] = [],
    own: string,
  ): PolicyRule {
    return {
      ...(peers.length > 0 ? { peers: peers.map((p) => this.#peer(p, own)) } : {}),
      ...(ports.length > 0 ? { ports: ports.map((p) => this.#port(p)) } : {}),
    };
  }

  compile(policy: NetworkPolicy): CompiledPolicy {
    const { name = '', namespace = '' } = policy.metadata ?? {};
    const { ingress = [], egress = [], policyTypes = ['Ingress'] } = policy.spec ?? {};
    const key = `${namespace}/${name}`;
    const rules = (all: readonly PolicyRule[]): PolicyRules => ({ policy: key, rules: all });
    return {
      policy,
      ...(policyTypes.includes('Ingress')
        ? { ingress: rules(ingress.map((r) => this.#rule(r.from, r.ports, namespace))) }
        : {}),
      ...(policyTypes.includes('Egress')
        ? { egress: rules(egress.map((r) => this.#rule(r.to, r.ports, namespace))) }
        : {}),
    };
  }
}

/** Returns the namespaces whose Pods the compiled policies can refer to; undefined for all. */
export function peerNamespaces({
  policies,
  namespaces,
}: Omit<PolicyWorld, 'pods'>): ReadonlySet<string> | undefined {
  const names = new Set<string>();
  for (const { metadata, spec: { ingress = [], egress = [] } = {} } of policies) {
    if (egress.some((r) => r.ports?.some((p) => typeof p.port === 'string'))) return undefined;
    names.add(metadata?.namespace ?? '');
    const peers = [...ingress.flatMap((r) => r.from ?? []), ...egress.flatMap((r) => r.to ?? [])];
    for (const selector of peers.flatMap((p) => p.namespaceSelector ?? [])) {
      for (const n of namespaces)
        if (selects(selector, n.metadata?.labels)) names.add(n.metadata!.name!);
    }
  }
  return names;
}

/** Resolves all policies to the current addresses. */
export function compilePolicies(w: PolicyWorld): readonly CompiledPolicy[] {
  const compiler = new Compiler(w);
  return w.policies.map((p) => compiler.compile(p));
}

function policiesOf(pod: Pod, all: readonly CompiledPolicy[]): PodPolicies {
  const own = all.filter(
    ({ policy: { metadata, spec } }) =>
      metadata?.namespace === pod.metadata?.namespace &&
      selects(spec?.podSelector, pod.metadata?.labels),
  );
  return {
    ingress: own.flatMap((p) => p.ingress ?? []),
    egress: own.flatMap((p) => p.egress ?? []),
  };
}

/** Returns a kernel's policy table: its Pods by address, with the policies that select them. */
export function policyTable(
  all: readonly CompiledPolicy[],
  local: readonly (readonly [ip: string, pod: Pod])[],
): PolicyTable {
  const table: Record<string, PodPolicies> = {};
  for (const [ip, pod] of local) {
    const own = policiesOf(pod, all);
    if (own.ingress.length > 0 || own.egress.length > 0) table[ip] = own;
  }
  return table;
}
