import { NotModelled, ToolError } from '../../../shell/ToolError.ts';
import { parseOptions } from '../../../shell/tools/options.ts';
import { linkLocalAddress, subnetOf } from '../addresses.ts';
import type { Device, Route } from '../NetworkNamespace.ts';
import type { NamespaceReader } from './NamespaceReader.ts';

/** The columns in which the two tables of routes differ, and the values that all routes have there. */
const METRICS = {
  route: ['Metric Ref    Use', '0      0        0'],
  netstat: ['  MSS Window  irtt', '    0 0          0'],
};

/** Returns the table of `route` or `netstat -r`. */
export function routeTable(
  routes: readonly Route[],
  tool: keyof typeof METRICS,
  isNumeric: boolean,
): readonly string[] {
  const [titles, values] = METRICS[tool];
  return [
    'Kernel IP routing table',
    `Destination     Gateway         Genmask         Flags ${titles} Iface`,
    ...routes.map(({ network, bits, via, device }) => {
      const cells = [
        bits === 0 && !isNumeric ? 'default' : network,
        via ?? '0.0.0.0',
        subnetOf(network, bits).mask,
      ];
      return `${cells.map((cell) => cell.padEnd(16)).join('')}${via ? 'UG' : 'U '}    ${values} ${device}`;
    }),
  ];
}

/** `route`. */
export const route: NamespaceReader = ({ args, namespace }) => {
  if (/^\w/.test(args[0] ?? '')) throw new NotModelled(`route ${args[0]}`);
  const o = parseOptions(args, 'n|numeric 4');
  if (o.operands.length > 0) throw new NotModelled(`route ${o.operands[0]}`);
  return routeTable(namespace.routes, 'route', o.has('n'));
};

/** `arp`. */
export const arp: NamespaceReader = ({ args, namespace, busybox }) => {
  const o = parseOptions(args, 'n|numeric a|all e');
  const [wanted] = o.operands;
  if (/[^\d.]/.test(wanted ?? '')) throw new NotModelled('a host name; give its IP address');
  const found = namespace.neighbours.filter(({ ip }) => ip === (wanted ?? ip));
  if (found.length === 0) return wanted ? [`${wanted} (${wanted}) -- no entry`] : [];
  if (busybox || o.has('a'))
    return found.map(
      (n) =>
        `? (${n.ip}) at ${n.mac} [ether] ${busybox ? ' ' : ''}${n.remote ? 'PERM ' : ''}on ${n.device}`,
    );
  return [
    'Address                  HWtype  HWaddress           Flags Mask            Iface',
    ...found.map(
      (n) =>
        `${n.ip.padEnd(25)}ether   ${n.mac}   ${(n.remote ? 'CM' : 'C').padEnd(22)}${n.device}`,
    ),
  ];
};

function flagsOf({ kind }: Device): readonly [bits: number, names: string] {
  if (kind === 'dummy') return [130, 'BROADCAST,NOARP'];
  return kind === 'loopback'
    ? [73, 'UP,LOOPBACK,RUNNING']
    : [4163, 'UP,BROADCAST,RUNNING,MULTICAST'];
}

function configuration(d: Device, busybox: boolean): string {
  const isLoopback = d.kind === 'loopback';
  const [bits, flags] = flagsOf(d);
  const [first] = d.addresses;
  const inet = first && {
    ...first,
    ...subnetOf(first.ip, first.bits),
    ...(first.bits === 32 && { broadcast: '0.0.0.0' }),
  };
  const hasIPv6 = d.kind !== 'dummy';
  const lines = busybox
    ? [
        `${d.name.padEnd(9)} Link encap:${isLoopback ? 'Local Loopback' : `Ethernet  HWaddr ${d.mac.toUpperCase()}`}  `,
        inet &&
          `inet addr:${inet.ip}  ${isLoopback ? '' : `Bcast:${inet.broadcast}  `}Mask:${inet.mask}`,
        hasIPv6 &&
          `inet6 addr: ${isLoopback ? '::1/128 Scope:Host' : `${linkLocalAddress(d.mac)}/64 Scope:Link`}`,
        `${flags.replaceAll(',', ' ')}  MTU:${d.mtu}  Metric:1`,
      ]
    : [
        `${d.name}: flags=${bits}<${flags}>  mtu ${d.mtu}`,
        inet &&
          `inet ${inet.ip}  netmask ${inet.mask}${isLoopback ? '' : `  broadcast ${inet.broadcast}`}`,
        hasIPv6 &&
          `inet6 ${isLoopback ? '::1  prefixlen 128  scopeid 0x10<host>' : `${linkLocalAddress(d.mac)}  prefixlen 64  scopeid 0x20<link>`}`,
        isLoopback
          ? 'loop  txqueuelen 1000  (Local Loopback)'
          : `ether ${d.mac}  txqueuelen ${d.kind === 'vxlan' ? 0 : 1000}  (Ethernet)`,
      ];
  return `${lines.filter((line) => typeof line === 'string').join(`\n${' '.repeat(busybox ? 10 : 8)}`)}\n`;
}

/** `ifconfig`, without counters. */
export const ifconfig: NamespaceReader = ({ args, namespace, busybox }) => {
  const o = parseOptions(args, 'a');
  const [wanted, change] = o.operands;
  if (change !== undefined) throw new NotModelled(`ifconfig ${wanted} ${change}`);
  const found = namespace.devices.filter((d) =>
    wanted ? d.name === wanted : o.has('a') || d.kind !== 'dummy',
  );
  if (found.length === 0)
    throw new ToolError(`${wanted}: error fetching interface information: Device not found`);
  return found.map((d) => configuration(d, busybox)).sort();
};
