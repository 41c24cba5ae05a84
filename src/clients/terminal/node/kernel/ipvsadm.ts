import {
  ipvsExpiry,
  IpvsLoads,
  realServerOf,
} from '../../../../engine/network/kernel/IpvsLoads.ts';
import { ipvsTimeoutUs } from '../../../../engine/network/kernel/IpvsTimeouts.ts';
import { ipvsOf } from '../../../../engine/network/kernel/NodeRules.ts';
import type { VirtualServer } from '../../../../engine/network/rules/ipvs/IpvsKernel.ts';
import {
  realServerKey,
  virtualServerKey,
} from '../../../../engine/network/rules/ipvs/IpvsKernel.ts';
import {
  IPVS_VERSION,
  serverTable,
  sortedServers,
} from '../../../../engine/network/rules/ipvs/ipvsText.ts';
import { NotModelled, ToolError } from '../../../../engine/shell/ToolError.ts';
import { parseOptions } from '../../../../engine/shell/tools/options.ts';
import { SECOND } from '../../../../engine/sim/time.ts';
import type { KernelTables } from '../../../../protocol/networkAnswers.ts';
import type { KernelReader } from './KernelReader.ts';
import { countersAt } from '../../../../engine/network/netfilter/IpvsCounters.ts';

const OPTIONS =
  'L|l|list S|save n|numeric c|connection t|tcp-service= u|udp-service= stats rate timeout exact sort';

const TITLES = {
  totals: ['Conns', 'InPkts', 'OutPkts', 'InBytes', 'OutBytes'],
  rates: ['CPS', 'InPPS', 'OutPPS', 'InBPS', 'OutBPS'],
};

function counterTable(
  servers: readonly VirtualServer[],
  kind: keyof typeof TITLES,
  { totals, now }: KernelTables,
): readonly string[] {
  const row = (name: string, cells: readonly string[]): string =>
    name.padEnd(33) + cells.map((cell) => cell.padStart(9)).join('');
  const cellsOf = (key: string) => [
    ...countersAt(totals[key], now)[kind].map((n) => `${Math.round(n)}`),
    '-',
    '-',
  ];
  return [
    row('Prot LocalAddress:Port', TITLES[kind]),
    '  -> RemoteAddress:Port',
    ...servers.flatMap(({ spec, realServers }) => {
      const key = virtualServerKey(spec);
      return [
        row(`${spec.protocol.padEnd(4)} ${spec.address}:${spec.port}`, cellsOf(key)),
        ...realServers.map((r) =>
          row(`  -> ${r.address}:${r.port}`, cellsOf(realServerKey(key, r))),
        ),
      ];
    }),
  ];
}

function connectionTable(tables: KernelTables): readonly string[] {
  const { virtualConnections, ipvsTimeouts, recent, rules, now } = tables;
  const lines = [
    'IPVS connection entries',
    'pro expire state       source             virtual            destination',
  ];
  const add = (realKey: string, source: string, state: string, expires: number): void => {
    if (expires <= now) return;
    const [protocol, virtual = '', real] = realKey.split(/[ /]/);
    const left = (expires - now) / SECOND;
    const time = [left / 60, left % 60].map((n) => `${Math.floor(n)}`.padStart(2, '0')).join(':');
    lines.push(
      [
        protocol,
        time.padEnd(6),
        state.padEnd(11),
        source.padEnd(18),
        virtual.padEnd(18),
        real,
      ].join(' '),
    );
  };
  for (const c of virtualConnections) {
    const { protocol, src, sport } = c.original;
    const state = protocol === 'udp' ? 'UDP' : c.state.replace('SENT', 'RECV');
    add(realServerOf(c), `${src}:${sport}`, state, ipvsExpiry(c, ipvsTimeouts));
  }
  for (const [entry, seenAt] of Object.entries(recent)) {
    const [, key = '', real, client] = /^ipvs (\S+ \S+) (\S+) (\S+)$/.exec(entry) ?? [];
    const spec = ipvsOf(rules)?.servers[key]?.spec;
    if (spec?.persistent)
      add(`${key}/${real}`, `${client}:0`, 'ASSURED', seenAt + spec.timeout * SECOND);
  }
  return lines;
}

function savedLines({ spec, realServers }: VirtualServer): readonly string[] {
  const option = { TCP: '-t', UDP: '-u', SCTP: '--sctp-service' }[spec.protocol];
  const service = `${option} ${spec.address}:${spec.port}`;
  const flags = `${spec.sourceHash ? ' -b mh-port' : ''}${spec.persistent ? ` -p ${spec.timeout}` : ''}`;
  return [
    `-A ${service} -s ${spec.scheduler}${flags}`,
    ...realServers.map((r) => `-a ${service} -r ${r.address}:${r.port} -m -w ${r.weight}`),
  ];
}

/** The commands of `ipvsadm` that read. Addresses and ports are always numbers. */
export const ipvsadm: KernelReader = (args, tables, note) => {
  const o = parseOptions(args, OPTIONS);
  if (o.operands.length > 0) throw new NotModelled(`the argument ${o.operands[0]}`);
  if (o.has('c')) return connectionTable(tables);
  if (o.has('timeout')) {
    const { tcp, udp } = tables.ipvsTimeouts;
    const closed = ipvsTimeoutUs('TIME_WAIT', tables.ipvsTimeouts) / SECOND;
    return [`Timeout (tcp tcpfin udp): ${tcp} ${closed} ${udp}`];
  }
  const data = ipvsOf(tables.rules);
  const wanted = o.has('t') ? `TCP ${o.value('t')}` : o.has('u') && `UDP ${o.value('u')}`;
  const servers = (data ? sortedServers(data) : []).filter(
    ({ spec }) => !wanted || virtualServerKey(spec) === wanted,
  );
  if (wanted && servers.length === 0) throw new ToolError('No such service');
  if (o.has('S')) return servers.flatMap(savedLines);
  const head = wanted ? [] : [IPVS_VERSION];
  if (o.has('stats') || o.has('rate')) {
    note('ipvsadm: not modelled: bytes, and bare ACKs in the packet counts');
    return [...head, ...counterTable(servers, o.has('stats') ? 'totals' : 'rates', tables)];
  }
  const loads = new IpvsLoads(tables.virtualConnections, tables.ipvsTimeouts);
  return [...head, ...serverTable(servers, (key) => loads.of(key, tables.now))];
};
