import { memoize } from '../../sim/memoize.ts';
import type { SimTime } from '../../sim/time.ts';
import { SECOND } from '../../sim/time.ts';
import type { Load } from '../rules/ipvs/IpvsKernel.ts';
import { realServerKey } from '../rules/ipvs/IpvsKernel.ts';
import { hostPort } from '../rules/model/ipFamily.ts';
import type { Connection } from './Conntrack.ts';
import type { IpvsTimeouts } from './IpvsTimeouts.ts';
import { ipvsEnd } from './IpvsTimeouts.ts';

/** Returns the whole second up to which IPVS counts and lists a connection. */
export function ipvsExpiry(c: Connection, timeouts: IpvsTimeouts): SimTime {
  const at = ipvsEnd(c, timeouts);
  return at - (at % SECOND);
}

type Directions = Pick<Connection, 'original' | 'reply'>;

/** Derived: a connection to each real server with its key, by the virtual and the real address. */
const knownKeys = memoize((_virtual) => memoize((_real): (Directions & { key: string })[] => []));

/** Returns the `realServerKey` of a connection. Each of its packets needs it. */
export function realServerOf({ original, reply }: Directions): string {
  const { protocol, dst, dport } = original;
  const known = knownKeys(dst)(reply.src);
  for (const c of known) {
    const isSameServer = c.original.dport === dport && c.original.protocol === protocol;
    if (isSameServer && c.reply.sport === reply.sport) return c.key;
  }
  const server = `${protocol.toUpperCase()} ${hostPort(dst, dport)}`;
  const key = realServerKey(server, { address: reply.src, port: reply.sport });
  known.push({ original, reply, key });
  return key;
}

/**
 * Derived from a kernel's connections: their number for each real server. They are counted by the
 * second in which they expire, so no timer is needed and a reading does not visit each of them.
 */
export class IpvsLoads {
  readonly #counts = new Map<string, Map<SimTime, { active: number; inactive: number }>>();
  readonly #timeouts: IpvsTimeouts;

  constructor(virtual: readonly Connection[], timeouts: IpvsTimeouts) {
    this.#timeouts = timeouts;
    for (const c of virtual) this.count(c, 1);
  }

  count(c: Connection, change: 1 | -1): void {
    const [key, expiry] = [realServerOf(c), ipvsExpiry(c, this.#timeouts)];
    let byExpiry = this.#counts.get(key);
    if (!byExpiry) this.#counts.set(key, (byExpiry = new Map()));
    let load = byExpiry.get(expiry);
    if (!load) byExpiry.set(expiry, (load = { active: 0, inactive: 0 }));
    load[c.state === 'ESTABLISHED' ? 'active' : 'inactive'] += change;
    if (load.active + load.inactive === 0) byExpiry.delete(expiry);
    if (byExpiry.size === 0) this.#counts.delete(key);
  }

  of(key: string, now: SimTime): Load {
    const sum = { active: 0, inactive: 0 };
    this.#counts.get(key)?.forEach((load, expiry) => {
      if (expiry <= now) return;
      sum.active += load.active;
      sum.inactive += load.inactive;
    });
    return sum;
  }
}
