import type { Link } from '../../sim/Link.ts';
import type { Prng } from '../../sim/Prng.ts';

/** Returns one packet's time over a Link in µs, or -1 when lost. Only the sender retransmits. */
export function wireUs(l: Link, prng: Prng): number {
  if (l.cut || prng.chance(l.lossPpm, 1_000_000)) return -1;
  return l.jitterUs > 0 ? l.latencyUs + prng.int(l.jitterUs + 1) : l.latencyUs;
}
