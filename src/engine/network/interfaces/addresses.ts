import { canonicalIPv6, ipv4Number, ipv4Text } from '../../go/ip.ts';
import type { PodNetworkBackend } from '../../api/ClusterCommand.ts';
import { memoize } from '../../sim/memoize.ts';

// Real names and MAC addresses are random. These follow from the IP address, so they need no state.

export const BRIDGE = 'cni0';
export const ETHERNET = 'eth0';
export const NO_MAC = '00:00:00:00:00:00';

export const MTU = 1500;
export const LOOPBACK_MTU = 65_536;

/** The VXLAN device, with Flannel's name, UDP port and network identifier. */
export const TUNNEL = 'flannel.1';
export const TUNNEL_PORT = 8472;
export const TUNNEL_ID = 1;

/** The inner Ethernet header, and those of VXLAN, UDP and IP. */
const TUNNEL_BYTES = 50;

/** Returns the MTU of the Pods, their bridge and the tunnel. */
export function podMtu(backend: PodNetworkBackend): number {
  return backend === 'vxlan' ? MTU - TUNNEL_BYTES : MTU;
}

/** Returns the address of a node's VXLAN device: the first one of its Pod range. */
export const tunnelAddress = memoize((podCIDR) => podCIDR.split('/')[0]!);

function hexBytes(ip: string): readonly string[] {
  return ip.split('.').map((byte) => Number(byte).toString(16).padStart(2, '0'));
}

/** Returns the name of the node's end of a Pod's veth pair. */
export function vethName(podIP: string): string {
  return `veth${hexBytes(podIP).join('')}`;
}

const MAC_PREFIXES = {
  pod: '0a:58',
  veth: '6e:00:00:00',
  node: '52:54:00',
  dummy: 'be:97',
  tunnel: '0e:f1',
};

/** Returns a MAC address that ends with an IP address. A bridge has the kind of its Pods. */
export function macOf(kind: keyof typeof MAC_PREFIXES, ip: string): string {
  const prefix = MAC_PREFIXES[kind].split(':');
  return [...prefix, ...hexBytes(ip).slice(prefix.length - 6)].join(':');
}

/** Returns the IPv6 address that Linux gives an interface. Models: RFC 4291, appendix A */
export function linkLocalAddress(mac: string): string {
  const [first = '', b, c, d, e, f] = mac.split(':');
  const a = (Number.parseInt(first, 16) ^ 2).toString(16);
  return canonicalIPv6(`fe80::${a}${b}:${c}ff:fe${d}:${e}${f}`)!;
}

/** Returns the first address, last address and mask of an address's network. */
export function subnetOf(ip: string, bits: number) {
  const size = 2 ** (32 - bits);
  const first = ipv4Number(ip) - (ipv4Number(ip) % size);
  return {
    network: ipv4Text(first),
    broadcast: ipv4Text(first + size - 1),
    mask: ipv4Text(2 ** 32 - size),
  };
}
