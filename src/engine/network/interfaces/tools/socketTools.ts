import { NotModelled } from '../../../shell/ToolError.ts';
import type { Options } from '../../../shell/tools/options.ts';
import { parseOptions } from '../../../shell/tools/options.ts';
import { alignRows } from '../../../shell/tools/units.ts';
import type { ConnectedSocket, ListeningSocket } from '../NetworkNamespace.ts';
import { routeTable } from './classicTools.ts';
import type { NamespaceReader, Reading } from './NamespaceReader.ts';

const OPTIONS = 'l|listening a|all t|tcp u|udp n|numeric p|processes|programs 4';

type Socket = ListeningSocket & Partial<ConnectedSocket>;

const ANY_PEER = { host: '0.0.0.0', port: '*' };
const SHORT_STATES = { SYN_SENT: 'SYN-SENT', ESTABLISHED: 'ESTAB' };

function selected(o: Options, { namespace, omits }: Reading): readonly Socket[] {
  if (o.operands.length > 0) throw new NotModelled(`the filter ${o.operands.join(' ')}`);
  const sockets: Socket[] = o.has('a') || o.has('l') ? [...namespace.sockets] : [];
  if (o.has('a') || !o.has('l')) {
    omits("closed connections, those of the cluster's components, and the process of a connection");
    sockets.push(...namespace.connections.map((c) => ({ ...c, protocol: 'tcp', program: '' })));
  }
  return ['tcp', 'udp']
    .filter((protocol) => o.has('t') === o.has('u') || o.has(protocol[0]!))
    .flatMap((protocol) => sockets.filter((s) => s.protocol === protocol));
}

/** `netstat`, for sockets and routes. Ports are always numbers. */
export const netstat: NamespaceReader = (reading) => {
  const o = parseOptions(reading.args, `${OPTIONS} r|route`);
  if (o.has('r')) return routeTable(reading.namespace.routes, 'netstat', o.has('n'));
  const process = (text: string): string => (o.has('p') ? text.padEnd(20) : '');
  const scope = o.has('a') ? 'servers and established' : `${o.has('l') ? 'only' : 'w/o'} servers`;
  return [
    `Active Internet connections (${scope})`,
    `Proto Recv-Q Send-Q Local Address           Foreign Address         State       ${process('PID/Program name')}`,
    ...selected(o, reading).map(
      ({ protocol, host, port, pid, program, state, peer = ANY_PEER }) => {
        const ends = [`${host}:${port}`, `${peer.host}:${peer.port}`]
          .map((end) => end.padEnd(24))
          .join('');
        const status = (state ?? (protocol === 'tcp' ? 'LISTEN' : '')).padEnd(12);
        return `${protocol}        0      0 ${ends}${status}${process(program ? `${pid || '-'}/${program}` : '-')}`;
      },
    ),
  ];
};

/** `ss`. Ports are always numbers. */
export const ss: NamespaceReader = (reading) => {
  const o = parseOptions(reading.args, `${OPTIONS} H|no-header`);
  const sockets = selected(o, reading);
  const width = Math.max(4, ...sockets.map(({ port }) => `${port}`.length));
  const end = (host: string, port: string): string => `${host}:${port.padEnd(width)}`;
  const hostWidth = Math.max(12, ...sockets.map(({ peer = ANY_PEER }) => peer.host.length));
  const portWidth = Math.max(4, ...sockets.map(({ peer = ANY_PEER }) => `${peer.port}`.length));
  const peerEnd = (host: string, port: string): string =>
    `${host.padStart(hostWidth)}:${port.padEnd(portWidth)}`;
  const rows = [
    [
      'Netid',
      'State',
      'Recv-Q',
      'Send-Q',
      end('Local Address', 'Port'),
      `${peerEnd('Peer Address', 'Port')}Process`,
    ],
    ...sockets.map(({ protocol, host, port, pid, program, state, peer = ANY_PEER }) => {
      const users =
        o.has('p') && program ? `users:(("${program}"${pid ? `,pid=${pid}` : ''}))` : '';
      const status = state ? SHORT_STATES[state] : protocol === 'tcp' ? 'LISTEN' : 'UNCONN';
      return [
        protocol,
        status,
        '0',
        '0',
        end(host, `${port}`),
        `${peerEnd(peer.host, `${peer.port}`)} ${users}`,
      ];
    }),
  ];
  const first = o.has('t') === o.has('u') ? 0 : 1;
  return alignRows(
    rows.slice(o.has('H') ? 1 : 0).map((row) => row.slice(first)),
    'llllr'.slice(first),
  );
};
