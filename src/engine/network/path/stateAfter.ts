import { SECOND } from '../../sim/time.ts';
import type { ConnState, Tuple } from '../kernel/Conntrack.ts';
import { isDatagram } from '../kernel/Conntrack.ts';
import type { Tracked } from '../kernel/ConntrackTable.ts';

/** A packet's role in its connection. */
export type Flag = 'open' | 'answer' | 'data' | 'reset' | 'close';

/** A UDP flow that is used for longer is kept for longer. Models: linux nf_conntrack_proto_udp.c */
const UDP_STREAM_US = 2 * SECOND;

/** Returns the state of a connection after a packet. */
export function stateAfter(p: Tuple, flag: Flag, t: Tracked, now: number): ConnState {
  const { state, since } = t.row;
  if (isDatagram(p)) {
    if (!t.reply && state === 'UNREPLIED') return state;
    return p.protocol === 'udp' && now - since > UDP_STREAM_US ? 'ASSURED' : 'REPLIED';
  }
  if (flag === 'reset') return 'CLOSE';
  if (flag === 'close') return 'TIME_WAIT';
  return t.reply || state !== 'SYN_SENT' ? 'ESTABLISHED' : 'SYN_SENT';
}
