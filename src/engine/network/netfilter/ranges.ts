import ipaddr from 'ipaddr.js';
import { ipv4Number } from '../../go/ip.ts';

interface Range {
  readonly base: number;
  readonly mask: number;
}

const known = new Map<string, Range | null>();

function rangeOf(cidr: string): Range | null {
  const slash = cidr.indexOf('/');
  const base = ipv4Number(cidr.slice(0, slash));
  if (base < 0) return null;
  const bits = Number(cidr.slice(slash + 1));
  const mask = bits === 0 ? 0 : (-1 << (32 - bits)) >>> 0;
  return { base: (base & mask) >>> 0, mask };
}

/** Whether an address lies in a range, or is it when there is no prefix length. */
export function inRange(cidr: string, ip: string): boolean {
  let r = known.get(cidr);
  if (r === undefined) {
    if (!cidr.includes('/')) return cidr === ip;
    r = rangeOf(cidr);
    if (known.size > 10_000) known.clear();
    known.set(cidr, r);
  }
  if (r) {
    const n = ipv4Number(ip);
    return n >= 0 && (n & r.mask) >>> 0 === r.base;
  }
  if (!ipaddr.isValid(ip) || !ipaddr.isValidCIDR(cidr)) return false;
  const address = ipaddr.parse(ip);
  const [base, bits] = ipaddr.parseCIDR(cidr);
  return address.kind() === base.kind() && address.match([base, bits] as never);
}
