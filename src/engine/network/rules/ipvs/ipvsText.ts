import { ipv4Number } from '../../../go/ip.ts';
import { hostPort } from '../model/ipFamily.ts';
import type { IPFamily } from '../model/ipFamily.ts';
import { IPSET_NAMES, ipsetName, IPSETS } from './ipsets.ts';
import type { IpvsData, LoadOf, RealServer, VirtualServer } from './IpvsKernel.ts';
import { realServerKey, virtualServerKey } from './IpvsKernel.ts';

/** The first line of a list of all virtual servers. */
export const IPVS_VERSION = 'IP Virtual Server version 1.2.1 (size=4096)';

const PROTOCOLS = ['TCP', 'UDP', 'SCTP'];

function byAddress(a: Omit<RealServer, 'weight'>, b: Omit<RealServer, 'weight'>): number {
  return ipv4Number(a.address) - ipv4Number(b.address) || a.port - b.port;
}

/** Returns virtual and real servers in ipvsadm's order: by the numbers of protocol, address and port. */
export function sortedServers({ servers }: IpvsData): readonly VirtualServer[] {
  return Object.values(servers)
    .map(({ spec, realServers }) => ({ spec, realServers: realServers.toSorted(byAddress) }))
    .sort(
      ({ spec: a }, { spec: b }) =>
        PROTOCOLS.indexOf(a.protocol) - PROTOCOLS.indexOf(b.protocol) || byAddress(a, b),
    );
}

function serverLines({ spec, realServers }: VirtualServer, loadOf: LoadOf): readonly string[] {
  const sticky = spec.persistent ? ` persistent ${spec.timeout}` : '';
  const flags = spec.sourceHash ? ' (mh-port)' : '';
  const at = hostPort(spec.address, spec.port);
  return [
    `${spec.protocol.padEnd(4)} ${at} ${spec.scheduler}${flags}${sticky}`,
    ...realServers.map((r) => {
      const to = hostPort(r.address, r.port).padEnd(28);
      const { active, inactive } = loadOf(realServerKey(virtualServerKey(spec), r));
      const counts = [active, inactive].map((n) => String(n).padEnd(10)).join(' ');
      return `  -> ${to} Masq    ${String(r.weight).padEnd(6)} ${counts}`;
    }),
  ];
}

/** Returns the table of `ipvsadm -Ln`. */
export function serverTable(servers: readonly VirtualServer[], loadOf: LoadOf): readonly string[] {
  return [
    'Prot LocalAddress:Port Scheduler Flags',
    '  -> RemoteAddress:Port           Forward Weight ActiveConn InActConn',
    ...servers.flatMap((server) => serverLines(server, loadOf)),
  ];
}

/** Returns the output of `ipvsadm -Ln`. */
export function ipvsadmText(d: IpvsData, loadOf: LoadOf): string {
  return [IPVS_VERSION, ...serverTable(sortedServers(d), loadOf), ''].join('\n');
}

/** IP sets as `ipset list` names them: name, type and members. */
export function ipsetText(d: IpvsData, f: IPFamily): string {
  const blocks = IPSET_NAMES.map((set) => {
    const members = Object.keys(d.entries[set] ?? {}).sort();
    const head = [`Name: ${ipsetName(set, f)}`, `Type: ${IPSETS[set].type}`, 'Members:'];
    return `${[...head, ...members].join('\n')}\n`;
  });
  return blocks.join('\n');
}
