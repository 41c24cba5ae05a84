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
import type { Selection } from './Selection.ts';
import { isSelected } from './Selection.ts';

/** Inputs of policy compilation. */
export interface PolicyWorld {
  readonly policies: readonly NetworkPolicy[];
  readonly pods: readonly Pod[];
  readonly namespaces: readonly Namespace[];
}

/** The cluster as a policy is compiled against it. */
export interface PolicySource {
  namespaces(): readonly Namespace[];
  /** Returns the Pods of a selection, and perhaps others. */
  candidates(selection: Selection): readonly Pod[];
}

/** A policy with all addresses filled in, for every node alike. */
export interface CompiledPolicy {
  readonly policy: NetworkPolicy;
  /** Absent when the policy does not isolate in this direction. */
  readonly ingress?: PolicyRules;
  readonly egress?: PolicyRules;
  /** The Pods that it selects. */
  readonly subject: Selection;
  /** The Pods whose addresses and ports it holds. */
  readonly reads: readonly Selection[];
  readonly readsNamespaces: boolean;
}

type Spec = Required<NonNullable<NetworkPolicy['spec']>>;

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

function compilePort(p: NetworkPolicyPort, destinations: () => readonly Pod[]): PortMatch {
  const protocol = transport(p);
  const { port, endPort } = p;
  if (port === undefined) return { protocol, from: 0, to: PORT_MAX };
  if (typeof port === 'number') return { protocol, from: port, to: endPort ?? port };
  return { protocol, named: namedPorts(port, protocol, destinations()) };
}

/** Compiles one policy, and records what it reads of the cluster. */
class Compiler {
  readonly reads: Selection[] = [];
  readsNamespaces = false;
  readonly #source: PolicySource;
  readonly #subject: Selection;

  constructor(source: PolicySource, subject: Selection) {
    this.#source = source;
    this.#subject = subject;
  }

  ingress({ from = [], ports = [] }: Spec['ingress'][number]): PolicyRule {
    return this.#rule(from, ports, () => this.#pods(this.#subject));
  }

  egress({ to = [], ports = [] }: Spec['egress'][number]): PolicyRule {
    const isOpen = to.length === 0 || to.some((p) => p.ipBlock);
    return this.#rule(to, ports, () =>
      isOpen ? this.#pods({ selector: {} }) : to.flatMap((p) => this.#peerPods(p)),
    );
  }

  /** An empty list of peers or ports matches all of them, as a missing one does. */
  #rule(
    peers: readonly NetworkPolicyPeer[],
    ports: readonly NetworkPolicyPort[],
    destinations: () => readonly Pod[],
  ): PolicyRule {
    return {
      ...(peers.length > 0 ? { peers: peers.map((p) => this.#peer(p)) } : {}),
      ...(ports.length > 0 ? { ports: ports.map((p) => compilePort(p, destinations)) } : {}),
    };
  }

  #peer(p: NetworkPolicyPeer): PeerSet {
    if (p.ipBlock) return { cidr: p.ipBlock.cidr ?? '', except: p.ipBlock.except ?? [] };
    const ips: Record<string, true> = {};
    for (const { status } of this.#peerPods(p)) ips[status!.podIP!] = true;
    return { ips };
  }

  /** A Pod selector alone applies to the policy's own namespace. */
  #peerPods({ podSelector: selector = {}, namespaceSelector }: NetworkPolicyPeer): readonly Pod[] {
    if (!namespaceSelector) return this.#pods({ ...this.#subject, selector });
    this.readsNamespaces = true;
    return this.#source
      .namespaces()
      .filter((n) => selects(namespaceSelector, n.metadata?.labels))
      .flatMap((n) => this.#pods({ namespace: n.metadata?.name ?? '', selector }));
  }

  #pods(selection: Selection): readonly Pod[] {
    this.reads.push(selection);
    return this.#source
      .candidates(selection)
      .filter((pod) => hasOwnAddress(pod) && isSelected(selection, pod));
  }
}

/** Resolves a policy to the current addresses. */
export function compilePolicy(policy: NetworkPolicy, source: PolicySource): CompiledPolicy {
  const { name = '', namespace = '' } = policy.metadata ?? {};
  const { ingress = [], egress = [], policyTypes = ['Ingress'], podSelector } = policy.spec ?? {};
  const subject = { namespace, selector: podSelector };
  const compiler = new Compiler(source, subject);
  const rules = (all: readonly PolicyRule[]): PolicyRules => ({
    policy: `${namespace}/${name}`,
    rules: all,
  });
  const directions = {
    ...(policyTypes.includes('Ingress') && {
      ingress: rules(ingress.map((r) => compiler.ingress(r))),
    }),
    ...(policyTypes.includes('Egress') && { egress: rules(egress.map((r) => compiler.egress(r))) }),
  };
  const { reads, readsNamespaces } = compiler;
  return { policy, ...directions, subject, reads, readsNamespaces };
}

/** Resolves all policies from scratch. */
export function compilePolicies(w: PolicyWorld): readonly CompiledPolicy[] {
  const source = { namespaces: () => w.namespaces, candidates: () => w.pods };
  return w.policies.map((p) => compilePolicy(p, source));
}

/** Returns a Pod's row of the table, from a list that has all its policies; undefined when none isolates it. */
export function rowOf(pod: Pod, all: readonly CompiledPolicy[]): PodPolicies | undefined {
  const own = all.filter((p) => isSelected(p.subject, pod));
  const ingress = own.flatMap((p) => p.ingress ?? []);
  const egress = own.flatMap((p) => p.egress ?? []);
  return ingress.length > 0 || egress.length > 0 ? { ingress, egress } : undefined;
}

/** Returns a kernel's policy table: its Pods by address, with the policies that select them. */
export function policyTable(
  all: readonly CompiledPolicy[],
  local: readonly (readonly [ip: string, pod: Pod])[],
): PolicyTable {
  const table: Record<string, PodPolicies> = {};
  for (const [ip, pod] of local) {
    const row = rowOf(pod, all);
    if (row) table[ip] = row;
  }
  return table;
}
