import type { Flight } from '../../../engine/network/path/Flight.ts';
import type { StopCode } from '../../../protocol/journey.ts';
import type { PacketFault } from '../../../protocol/wholeRequest.ts';
import type { Connection } from '../../simulated/connections.ts';
import { packetFault, responseFault } from '../path/packetFault.ts';
import { leavesAs } from '../path/requestPaths.ts';

interface NetworkFault {
  readonly code: StopCode;
  readonly node: string;
}

const CODES: Partial<Record<PacketFault['cause'], StopCode>> = {
  forwarding: 'pod.notForwarded',
  tunnel: 'pod.tunnelBlocked',
  bridge: 'pod.bridgeSkipsNat',
};

/** Returns the setting of a node that kept a SYN or its reply from opening a connection. */
export function networkFault(c: Connection, syn: Flight): NetworkFault | undefined {
  const reply = c.replies.at(-1)?.flight;
  if (c.data.length > 0) return undefined;
  const fault = reply ? responseFault(reply, leavesAs(c).dst) : packetFault(syn);
  const code = fault && CODES[fault.cause];
  return code && { code, node: fault.node };
}
