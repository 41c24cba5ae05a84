import { NotModelled } from '../../../shell/ToolError.ts';
import type { Options } from '../../../shell/tools/options.ts';
import { parseOptions } from '../../../shell/tools/options.ts';
import { alignRows } from '../../../shell/tools/units.ts';
import type { ListeningSocket } from '../NetworkNamespace.ts';
import { routeTable } from './classicTools.ts';
import type { NamespaceReader, Reading } from './NamespaceReader.ts';

const OPTIONS = 'l|listening a|all t|tcp u|udp n|numeric p|processes|programs 4';

function selected(o: Options, { namespace, omits }: Reading): readonly ListeningSocket[] {
  const others = 'sockets other than listening ones (-l)';
  if (o.operands.length > 0) throw new NotModelled(`the filter ${o.operands.join(' ')}`);
  if (o.has('a')) omits(others);
  else if (!o.has('l')) throw new NotModelled(others);
  return ['tcp', 'udp']
    .filter((protocol) => o.has('t') === o.has('u') || o.has(protocol[0]!))
    .flatMap((protocol) => namespace.sockets.filter((s) => s.protocol === protocol));
}

/** `netstat`, for listening sockets and routes. Ports are always numbers. */
export const netstat: NamespaceReader = (reading) => {
  const o = parseOptions(reading.args, `${OPTIONS} r|route`);
  if (o.has('r')) return routeTable(reading.namespace.routes, 'netstat', o.has('n'));
  const process = (text: string): string => (o.has('p') ? text.padEnd(20) : '');
  return [
    'Active Internet connections (only servers)',
    `Proto Recv-Q Send-Q Local Address           Foreign Address         State       ${process('PID/Program name')}`,
    ...selected(o, reading).map(({ protocol, host, port, pid, program }) => {
      const ends = [`${host}:${port}`, '0.0.0.0:*'].map((end) => end.padEnd(24)).join('');
      const state = (protocol === 'tcp' ? 'LISTEN' : '').padEnd(12);
      return `${protocol}        0      0 ${ends}${state}${process(`${pid || '-'}/${program}`)}`;
    }),
  ];
};

/** `ss`, for listening sockets. Ports are always numbers. */
export const ss: NamespaceReader = (reading) => {
  const o = parseOptions(reading.args, `${OPTIONS} H|no-header`);
  const sockets = selected(o, reading);
  const width = Math.max(4, ...sockets.map(({ port }) => `${port}`.length));
  const end = (host: string, port: string): string => `${host}:${port.padEnd(width)}`;
  const rows = [
    [
      'Netid',
      'State',
      'Recv-Q',
      'Send-Q',
      end('Local Address', 'Port'),
      'Peer Address:PortProcess',
    ],
    ...sockets.map(({ protocol, host, port, pid, program }) => {
      const users = o.has('p') ? `users:(("${program}"${pid ? `,pid=${pid}` : ''}))` : '';
      const state = protocol === 'tcp' ? 'LISTEN' : 'UNCONN';
      return [protocol, state, '0', '0', end(host, `${port}`), `     0.0.0.0:*    ${users}`];
    }),
  ];
  const first = o.has('t') === o.has('u') ? 0 : 1;
  return alignRows(
    rows.slice(o.has('H') ? 1 : 0).map((row) => row.slice(first)),
    'llllr'.slice(first),
  );
};
