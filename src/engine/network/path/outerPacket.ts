import { hashValue } from '../../sim/hash.ts';
import { TUNNEL_PORT } from '../interfaces/addresses.ts';
import type { Tuple } from '../kernel/Conntrack.ts';
import { LOCAL_PORTS } from '../kernel/Kernel.ts';
import type { NetMachine } from './Fabric.ts';

/** Returns the UDP packet that carries another. Its source port is a hash of the inner flow. Models: RFC 7348, section 5 */
export function outerPacket(from: NetMachine, to: NetMachine, inner: Tuple): Tuple {
  const [first, last] = LOCAL_PORTS;
  const sport = first + ((hashValue(inner).a >>> 0) % (last - first));
  return { protocol: 'udp', src: from.ip, sport, dst: to.ip, dport: TUNNEL_PORT };
}
