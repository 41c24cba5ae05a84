import { ipv4Number, ipv4Text } from '../../go/ip.ts';

/** A range that is split into equal subnets, one per node. */
export interface CidrSet {
  /** First address of the range, as a number. */
  readonly base: number;
  /** Number of addresses in a subnet. */
  readonly size: number;
  readonly pieces: number;
}

const NODE_BITS = 24;

/** Splits a range into /24 subnets. Models: pkg/controller/nodeipam/ipam/cidrset NewCIDRSet */
export function cidrSet(clusterCIDR: string): CidrSet {
  const [ip = '', bits = ''] = clusterCIDR.split('/');
  return {
    base: ipv4Number(ip),
    size: 2 ** (32 - NODE_BITS),
    pieces: 2 ** (NODE_BITS - Number(bits)),
  };
}

/** Returns the i-th subnet. */
export function pieceAt(s: CidrSet, i: number): string {
  return `${ipv4Text(s.base + i * s.size)}/${NODE_BITS}`;
}

/** Returns a subnet's index, or -1 when it is not in this set. */
export function pieceOf(s: CidrSet, cidr: string): number {
  const [ip = '', bits = ''] = cidr.split('/');
  const i = (ipv4Number(ip) - s.base) / s.size;
  const inside = Number.isInteger(i) && i >= 0 && i < s.pieces;
  return inside && Number(bits) === NODE_BITS ? i : -1;
}
