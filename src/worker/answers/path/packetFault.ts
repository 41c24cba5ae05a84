import type { Flight } from '../../../engine/network/path/Flight.ts';
import type { PacketFault } from '../../../protocol/wholeRequest.ts';

const CAUSES = {
  rejected: 'rejected',
  noBackend: 'noBackend',
  unreachable: 'noPod',
  noRoute: 'outside',
  lost: 'lost',
} as const;

export function faultAt(node: string, cause: PacketFault['cause']): PacketFault {
  return { cause, node, policies: [] };
}

/** Returns why a packet was not delivered; undefined if it was. */
export function packetFault({ end, hops }: Flight): PacketFault | undefined {
  if (end.end === 'pod' || end.end === 'host' || end.end === 'outside') return undefined;
  const node = end.machine;
  if (end.end !== 'dropped') return faultAt(node, CAUSES[end.end]);
  const { place, what, rules = [] } = hops.at(-1) ?? {};
  if (place === 'NetworkPolicy')
    return { cause: 'policy', node, policies: rules.map((r) => r.chain.replace(/.*\//, '')) };
  if (place === 'tunnel') return faultAt(node, 'tunnel');
  return faultAt(node, what === 'ip_forward=0' ? 'forwarding' : 'dropped');
}

/** Returns the fault of a packet for a Service's address, which is no machine's if it leaves as it is. */
export function atService(fault: PacketFault | undefined): PacketFault | undefined {
  return fault?.cause === 'outside' ? { ...fault, cause: 'untranslated' } : fault;
}

/** Returns why a response did not reach the socket of a client that sent its packets to an IP. */
export function responseFault(response: Flight, called: string): PacketFault | undefined {
  const fault = packetFault(response);
  if (fault || response.packet.src === called) return fault;
  const isBridged = response.hops.every((hop) => hop.place === 'veth');
  return faultAt(response.hops[0]!.machine, isBridged ? 'bridge' : 'source');
}
