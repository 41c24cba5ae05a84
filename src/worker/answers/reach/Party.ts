import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import type { NetworkPolicyPeer } from '../../../engine/api/networking/networkpolicy/fields.ts';
import type { Direction } from '../../../engine/network/cni/policy/judgePolicies.ts';
import type { PolicyRules } from '../../../engine/network/cni/policy/PolicyTable.ts';
import type { ReachParty, ReachPort } from '../../../protocol/reach.ts';
import { socketsOf, udpPortsOf } from '../application/socketsOf.ts';
import type { ClusterIndex } from '../../read/ClusterIndex.ts';
import type { Stored } from '../../read/StoredObjects.ts';
import { objectKey } from '../../read/StoredObjects.ts';
import { uidOnNode } from '../../../engine/api/core/pod/mirror.ts';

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
  const { metadata, spec, status } = pod;
  if (status?.phase !== 'Running' || metadata?.deletionTimestamp) return undefined;
  if (!index.isPowered(index.node(spec?.nodeName))) return undefined;
  const machine = index.cluster.fabric.byName(spec!.nodeName!)!;
  const ip = spec?.hostNetwork ? machine.ip : (status.podIP ?? '');
  if (!spec?.hostNetwork && machine.cni.ownerOf(ip) !== uidOnNode(pod)) return undefined;
  const { ingress = [], egress = [] } = machine.firewall.state.table?.[ip] ?? {};
  const ports: ReachPort[] = [
    ...socketsOf(index, stored)
      .filter((socket) => !socket.loopback)
      .map(({ port }) => ({ port, protocol: 'tcp' as const })),
    ...udpPortsOf(index, stored).map((port) => ({ port, protocol: 'udp' as const })),
  ];
  return { name: objectKey(stored), ip, pod, nodeIp: machine.ip, ports, ingress, egress };
}

/** Returns the first of all items that have the same key. */
export function distinct<T>(items: readonly T[], keyOf: (item: T) => unknown): readonly T[] {
  const seen = new Set();
  return items.filter((item) => seen.size < seen.add(keyOf(item)).size);
}

export function portKey({ port, protocol }: ReachPort): string {
  return `${port}/${protocol}`;
}
