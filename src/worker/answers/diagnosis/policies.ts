import { compilePolicies, policyTable } from '../../../engine/addons/overlaycni/compilePolicies.ts';
import type { Namespace } from '../../../engine/api/core/namespace/fields.ts';
import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import { selects } from '../../../engine/api/helpers/labelSelector.ts';
import type { NetworkPolicy } from '../../../engine/api/networking/networkpolicy/fields.ts';
import type { Direction } from '../../../engine/network/cni/policy/judgePolicies.ts';
import { judgePolicies } from '../../../engine/network/cni/policy/judgePolicies.ts';
import type { Tuple } from '../../../engine/network/kernel/Conntrack.ts';
import type { Evidence } from './Evidence.ts';
import type { WorkloadSubject } from './WorkloadSubject.ts';

/** The first packet of a connection between two Pods. */
interface Connection extends Pick<Tuple, 'protocol' | 'dport'> {
  readonly from: Pod;
  readonly to: Pod;
}

export const hasAddress = (pod: Pod): boolean => Boolean(pod.status?.podIP);

/** A placeholder for the address of a Pod that does not exist yet. */
const UNASSIGNED = '0.0.0.0';

/** Returns the Pod whose calls are judged. Between the runs of a Job, that is its next one. */
export function callingPod(w: WorkloadSubject): Pod | undefined {
  const present = (w.isScheduled ? w.pods : w.callers).find(hasAddress);
  if (present || (!w.isJob && w.pods.length > 0) || w.spec.hostNetwork) return present;
  if (w.kind === 'Pod') return w.allPods.find(hasAddress);
  const pod = w.nextPod;
  const added = w.isJob && { 'job-name': w.name, 'batch.kubernetes.io/job-name': w.name };
  const metadata = { ...pod.metadata, labels: { ...added, ...w.labels } };
  return { ...pod, metadata, status: { podIP: UNASSIGNED } };
}

/** Of the policies that isolate a Pod, prefers one that has rules to one that denies everything. */
export function policyToBlame(isolating: readonly NetworkPolicy[], direction: Direction) {
  return isolating.find(({ spec }) => spec?.[direction]?.length) ?? isolating[0];
}

/** Returns a policy that would drop a connection now, in one direction. */
export function droppingPolicy(evidence: Evidence, c: Connection, direction: Direction) {
  const { to, protocol, dport } = c;
  // Policies leave out a Pod that has ended, but a Job's next Pod has the same labels.
  const from: Pod = { ...c.from, status: { ...c.from.status, phase: 'Running' } };
  const fenced = direction === 'ingress' ? to : from;
  const policies = evidence.list<NetworkPolicy>('NetworkPolicy', fenced.metadata?.namespace);
  const other = direction === 'ingress' ? 'egress' : 'ingress';
  const compiled = compilePolicies({
    policies: policies
      .filter(({ spec }) => selects(spec?.podSelector ?? {}, fenced.metadata?.labels))
      .map((policy) => ({ ...policy, spec: { ...policy.spec, [other]: [] } })),
    pods: [from, to],
    // Only a `namespaceSelector` of these rules reads Namespaces, which a viewer may not.
    get namespaces() {
      return [from, to].flatMap(
        ({ metadata }) => evidence.get<Namespace>(`Namespace/${metadata?.namespace}`) ?? [],
      );
    },
  });
  const table = policyTable(compiled, [[fenced.status!.podIP!, fenced]]);
  const packet = { protocol, src: from.status!.podIP!, sport: 0, dst: to.status!.podIP!, dport };
  const verdict = judgePolicies(table, packet).find((v) => v.direction === direction);
  if (!verdict || verdict.allowedBy !== undefined) return undefined;
  const isolating = verdict.policies.map((key) =>
    evidence.get<NetworkPolicy>(`NetworkPolicy/${key}`)!,
  );
  const admitsRange = ({ spec }: NetworkPolicy) =>
    spec?.ingress?.some((rule) => rule.from?.some((peer) => peer.ipBlock));
  const isOpen =
    direction === 'ingress' && packet.src === UNASSIGNED && isolating.some(admitsRange);
  return isOpen ? undefined : policyToBlame(isolating, direction);
}
