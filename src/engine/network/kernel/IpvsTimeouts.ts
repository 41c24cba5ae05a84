import type { SimTime } from '../../sim/time.ts';
import { SECOND } from '../../sim/time.ts';
import type { Connection, ConnState } from './Conntrack.ts';
import { lastPacketAt, TIMEOUT_US } from './Conntrack.ts';

/** The seconds for which IPVS keeps an idle TCP connection or UDP flow. */
export interface IpvsTimeouts {
  readonly tcp: number;
  readonly udp: number;
}

/** Models: linux ip_vs_proto_{tcp,udp}.c */
export const USUAL_IPVS_TIMEOUTS: IpvsTimeouts = { tcp: 900, udp: 300 };

const HANDSHAKE_US = 60 * SECOND;

/** Returns for how long IPVS keeps a connection after a packet. */
export function ipvsTimeoutUs(state: ConnState, { tcp, udp }: IpvsTimeouts): number {
  switch (state) {
    case 'SYN_SENT':
      return HANDSHAKE_US;
    case 'ESTABLISHED':
      return tcp * SECOND;
    case 'TIME_WAIT':
    case 'CLOSE':
      return TIMEOUT_US[state];
    case 'UNREPLIED':
    case 'REPLIED':
    case 'ASSURED':
      return udp * SECOND;
  }
}

/** Returns when IPVS forgets a connection. */
export function ipvsEnd(c: Pick<Connection, 'state' | 'expires'>, timeouts: IpvsTimeouts): SimTime {
  return lastPacketAt(c) + ipvsTimeoutUs(c.state, timeouts);
}
