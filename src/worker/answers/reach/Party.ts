import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import type { NetworkPolicyPeer } from '../../../engine/api/networking/networkpolicy/fields.ts';
import type { Direction } from '../../../engine/network/cni/policy/judgePolicies.ts';
import type { PolicyRules } from '../../../engine/network/cni/policy/PolicyTable.ts';
import type { ReachParty, ReachPort } from '../../../protocol/reach.ts';
import type { ClusterIndex } from '../../read/ClusterIndex.ts';
import type { Stored } from '../../read/ObjectSource.ts';
import { objectKey } from '../../read/StoredObjects.ts';
import { labelTexts } from '../../read/Workload.ts';
import { sharedLabels } from './allowingRule.ts';

/** One end of a connection: a running Pod, or an address outside of the cluster. */
export interface End extends Readonly<Record<Direction, readonly PolicyRules[]>> {
  /** The Pod's key, or the range of the address. */
  readonly name: string;
  readonly ip: string;
  readonly pod?: Pod;
  /** The address of the Pod's node. */
  readonly nodeIp?: string;
  readonly ports: readonly ReachPort[];
  /** The peer that names the range of an outside address, and no Pod. */
  readonly ipBlock?: NetworkPolicyPeer['ipBlock'];
}

/** A row or a column with its ends. */
export interface Party {
  readonly shown: ReachParty;
  readonly ends: readonly End[];
  /** `ends` has only some of them, so counts would be wrong. */
  readonly sampled: boolean;
}

/** Returns a running Pod with its entry in the policy table of its node's kernel. */
export function endOf(index: ClusterIndex, stored: Stored): End | undefined {
  const pod = stored as Pod;
  const { metadata, status } = pod;
  if (status?.phase !== 'Running' || metadata?.deletionTimestamp) return undefined;
  const network = index.internals?.networkOf(pod);
  if (!network) return undefined;
  const { udpPorts, ...place } = network;
  const ports: ReachPort[] = [
    ...index
      .socketsOf(stored)
      .filter((socket) => !socket.loopback)
      .map(({ port }) => ({ port, protocol: 'tcp' as const })),
    ...udpPorts.map((port) => ({ port, protocol: 'udp' as const })),
  ];
  return { name: objectKey(stored), pod, ports, ...place };
}

/** Returns the first of all items that have the same key. */
export function distinct<T>(items: readonly T[], keyOf: (item: T) => unknown): readonly T[] {
  const seen = new Set();
  return items.filter((item) => seen.size < seen.add(keyOf(item)).size);
}

export function portKey({ port, protocol }: ReachPort): string {
  return `${port}/${protocol}`;
}

/** Returns the party of some ends, with their shared labels and all their ports. */
export function partyOf(who: Omit<ReachParty, 'labels' | 'ports'>, ends: readonly End[]): Party {
  const labels = labelTexts(sharedLabels(ends.map((end) => end.pod!)));
  const ports = distinct(
    ends.flatMap((end) => end.ports),
    portKey,
  );
  return { shown: { ...who, labels, ports }, ends, sampled: false };
}

/** Returns the Pods of CoreDNS. */
export function dnsParty(index: ClusterIndex): Party {
  const ends = index.objects
    .below('pods', 'kube-system/coredns-')
    .flatMap((pod) => endOf(index, pod) ?? [])
    .map((end): End => ({ ...end, ports: [{ port: 53, protocol: 'udp' }] }));
  return partyOf({ key: 'dns', role: 'dns', name: 'DNS', namespace: 'kube-system' }, ends);
}
