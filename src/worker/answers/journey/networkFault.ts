import type { Flight } from '../../../engine/network/path/Flight.ts';
import { hasArrived } from '../../../engine/network/sockets/resend.ts';
import type { StopCode } from '../../../protocol/journey.ts';
import type { Connection } from '../../simulated/connections.ts';

interface NetworkFault {
  readonly code: StopCode;
  readonly node: string;
}

function dropOf({ hops }: Flight): NetworkFault | undefined {
  const last = hops.at(-1);
  if (last?.place === 'route') return { code: 'pod.notForwarded', node: last.machine };
  return last?.place === 'tunnel' ? { code: 'pod.tunnelBlocked', node: last.machine } : undefined;
}

/** Returns the setting of a node that kept a SYN or its reply from opening a connection. */
export function networkFault(c: Connection, syn: Flight): NetworkFault | undefined {
  const reply = c.replies.at(-1)?.flight;
  if (c.data.length > 0) return undefined;
  if (!reply || !hasArrived(reply)) return dropOf(reply ?? syn);
  const skipsNat = reply.packet.src !== c.sent.dst && reply.hops.every((h) => h.place === 'veth');
  return skipsNat ? { code: 'pod.bridgeSkipsNat', node: reply.hops[0]!.machine } : undefined;
}
