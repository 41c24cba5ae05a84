import { isIPv4, ipv4Number } from '../../../go/ip.ts';

/** `--service-cluster-ip-range` of a cluster that kubeadm sets up. */
export const SERVICE_CIDR = '10.96.0.0/12';

/** Addresses for Services as numbers, in two bands. */
export interface ServiceRange {
  readonly first: number;
  /** The first randomly allocated address; lower ones are reserved for static allocation. */
  readonly dynamic: number;
  readonly last: number;
}

/**
 * The bands of an IPv4 range: a sixteenth of its size, 16 to 256 addresses, is for fixed ones.
 * Models: pkg/registry/core/service/ipallocator calculateRangeOffset, NewIPAllocator
 */
export function serviceRange(cidr: string): ServiceRange {
  const [ip = '', length] = cidr.split('/');
  const size = 2 ** (32 - Number(length));
  const network = ipv4Number(ip);
  const fixed = size <= 16 ? 0 : Math.min(Math.max(16, Math.floor(size / 16)), 256);
  return { first: network + 1, dynamic: network + 1 + fixed, last: network + size - 2 };
}

/** Whether an address can be given to a Service. */
export function isInRange(range: ServiceRange, ip: string): boolean {
  if (!isIPv4(ip)) return false;
  const n = ipv4Number(ip);
  return n >= range.first && n <= range.last;
}
