import { hasLabels, selects } from '../../../engine/api/helpers/labelSelector.ts';
import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import type {
  NetworkPolicy,
  NetworkPolicyPeer,
  NetworkPolicyPort,
} from '../../../engine/api/networking/networkpolicy/fields.ts';
import type { Direction } from '../../../engine/network/cni/policy/judgePolicies.ts';
import type { FieldEdit, Remedy } from '../../../protocol/problems.ts';
import type { ReachPort } from '../../../protocol/reach.ts';
import { objectKey } from '../../read/StoredObjects.ts';

/** Labels that differ between the Pods, nodes or revisions of a workload. */
const GENERATED = [
  /^(pod-template-hash|pod-template-generation|controller-revision-hash|controller-uid)$/,
  /^(batch|apps|statefulset|topology)\.kubernetes\.io\//,
  /^(app\.kubernetes\.io\/version|helm\.sh\/chart)$/,
];

/** The field of a rule that lists its peers. */
export const PEERS_FIELD = { ingress: 'from', egress: 'to' } as const;

/** A rule of either direction. Empty lists match all. */
interface WrittenRule {
  readonly peers: readonly NetworkPolicyPeer[];
  readonly ports: readonly NetworkPolicyPort[];
}

export function rulesOf(policy: NetworkPolicy | undefined, direction: Direction): WrittenRule[] {
  const { ingress = [], egress = [] } = policy?.spec ?? {};
  return direction === 'ingress'
    ? ingress.map(({ from = [], ports = [] }) => ({ peers: from, ports }))
    : egress.map(({ to = [], ports = [] }) => ({ peers: to, ports }));
}

/** Returns the labels that all of some Pods have, without generated ones. */
export function sharedLabels(pods: readonly KubeObject[]): Readonly<Record<string, string>> {
  const shared = Object.entries(pods[0]?.metadata?.labels ?? {}).filter(
    ([key, value]) =>
      !GENERATED.some((pattern) => pattern.test(key)) &&
      pods.every((pod) => pod.metadata?.labels?.[key] === value),
  );
  // Each run of a CronJob has another job-name, so it is used only if there is no other label.
  return Object.fromEntries(shared.filter(([key]) => key !== 'job-name' || shared.length === 1));
}

/** Returns the peer by which a policy in `namespace` names some Pods; undefined without labels. */
export function peerFor(
  pods: readonly KubeObject[],
  namespace: string,
): NetworkPolicyPeer | undefined {
  const matchLabels = sharedLabels(pods);
  if (Object.keys(matchLabels).length === 0) return undefined;
  const theirs = pods[0]!.metadata!.namespace!;
  const namespaceSelector = { matchLabels: { 'kubernetes.io/metadata.name': theirs } };
  return { ...(theirs !== namespace && { namespaceSelector }), podSelector: { matchLabels } };
}

/** A rule that is missing. An empty list of ports allows all. */
interface Missing {
  readonly direction: Direction;
  readonly peers: readonly NetworkPolicyPeer[];
  readonly ports: readonly ReachPort[];
}

/** A rule that is missing for some Pods. */
export interface Wanted extends Missing {
  readonly pods: readonly KubeObject[];
  /** The policies that isolate them. */
  readonly policies: readonly NetworkPolicy[];
  /** The name for a new policy: `web-to-api`. */
  readonly name: string;
}

/** The Pods, or Pod templates, and the policies of their Namespace. */
interface Neighbours {
  readonly pods: readonly KubeObject[];
  readonly policies: readonly KubeObject[];
}

/** A resolver repeats a query over TCP if the answer is long. */
export const DNS_PORTS: readonly ReachPort[] = [
  { port: 53, protocol: 'udp' },
  { port: 53, protocol: 'tcp' },
];

function ruleOf({ direction, peers, ports }: Missing): object {
  const written = ports.map(({ port, protocol }) => ({
    port,
    ...(protocol === 'udp' && { protocol: 'UDP' }),
  }));
  return { [PEERS_FIELD[direction]]: peers, ...(ports.length > 0 && { ports: written }) };
}

/** Returns the edit that adds a rule to a policy, and so to all Pods that it selects. */
export function addedRule(policy: NetworkPolicy, missing: Missing): Remedy {
  const path = ['spec', missing.direction];
  const rule = ruleOf(missing);
  const edit: FieldEdit = policy.spec?.[missing.direction]?.length
    ? { op: 'append', path, value: rule }
    : { op: 'set', path, value: [rule] };
  return { do: 'edit', object: objectKey(policy), edits: [edit] };
}

function freeName(wish: string, taken: readonly KubeObject[]): string {
  const names = new Set(taken.map((o) => o.metadata?.name));
  let name = wish;
  for (let n = 2; names.has(name); n++) name = `${wish}-${n}`;
  return name;
}

/**
 * Returns a rule that allows these connections and no others. It joins a policy that selects only
 * these Pods. In a wider one, such as a default deny, it would open other Pods too, so it gets its own.
 */
export function allowingRule(wanted: Wanted, neighbours: Neighbours): Remedy {
  const { direction, pods, policies } = wanted;
  const matchLabels = sharedLabels(pods);
  const others = neighbours.pods.filter((pod) => !hasLabels(matchLabels, pod.metadata?.labels));
  const narrow = policies.find(
    ({ spec }) => !others.some((pod) => selects(spec?.podSelector ?? {}, pod.metadata?.labels)),
  );
  if (narrow) return addedRule(narrow, wanted);
  const name = freeName(wanted.name, neighbours.policies);
  const policyTypes = [direction === 'ingress' ? 'Ingress' : 'Egress'];
  const manifest = {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name, namespace: pods[0]!.metadata!.namespace },
    spec: { podSelector: { matchLabels }, policyTypes, [direction]: [ruleOf(wanted)] },
  };
  return { do: 'create', manifest };
}
