import { goDuration } from '../../../go/duration.ts';
import type { Tool } from '../../../shell/Tool.ts';
import { NotModelled } from '../../../shell/ToolError.ts';
import { parseOptions } from '../../../shell/tools/options.ts';
import { goLookupError, goReadError } from '../goErrors.ts';
import type { DatagramRequest, DialRequest } from '../NetRequest.ts';
import type { Finding } from '../NetTask.ts';
import type { NetAccess } from './NetAccess.ts';
import { isUnresolved } from './NetAccess.ts';

type Attempt = DialRequest | DatagramRequest;

/** Returns the attempt that the arguments describe, or the message for wrong ones. */
function parseConnect(args: readonly string[]): Attempt | string {
  const o = parseOptions(args, 'timeout= protocol= udp-data= sctp-data=');
  const [address = ''] = o.operands;
  const timeout = o.value('timeout') ?? '0';
  const connectTimeoutUs = goDuration(timeout);
  if (connectTimeoutUs === undefined)
    return `Error: invalid argument "${timeout}" for "--timeout" flag: time: invalid duration "${timeout}"`;
  if (o.operands.length !== 1) return `Error: accepts 1 arg(s), received ${o.operands.length}`;
  const protocol = o.value('protocol') || 'tcp';
  if (protocol === 'sctp') throw new NotModelled('SCTP');
  if (protocol !== 'tcp' && protocol !== 'udp') return `Unsupported protocol\n${protocol}`;
  const [, host, port] = /^([^:]*):([^:]*)$/.exec(address) ?? [];
  if (host === undefined || port === undefined) {
    const fault = address.includes(':') ? 'too many colons' : 'missing port';
    return `${protocol === 'tcp' ? 'UNKNOWN' : 'DNS'}: address ${address}: ${fault} in address`;
  }
  if (!/^\d*$/.test(port)) return `DNS: lookup ${protocol}/${port}: unknown port`;
  if (Number(port) > 65_535) return `DNS: address ${port}: invalid port`;
  const peer = { host: host || '127.0.0.1', port: Number(port), connectTimeoutUs };
  if (protocol === 'tcp') return { kind: 'dial', ...peer };
  return { kind: 'datagram', ...peer, body: `${o.value('udp-data') ?? 'hostname'}\n` };
}

/** Returns the message for a failed attempt, and '' for a successful one. */
function failureOf({ kind, host, port }: Attempt, f: Finding): string {
  if (isUnresolved(f)) return `DNS: ${goLookupError(host, f)}`;
  if (kind === 'dial') {
    if (f.outcome === 'ok') return '';
    if (f.outcome === 'unreachable')
      return `OTHER: dial tcp ${f.ip}:${port}: connect: no route to host`;
    return f.outcome === 'timeout' ? 'TIMEOUT' : 'REFUSED';
  }
  if (f.outcome === 'refused') return `REFUSED: ${goReadError(port, f)}`;
  if (f.outcome === 'unreachable') return `UNKNOWN: ${goReadError(port, f)}`;
  if (f.outcome !== 'ok') return `TIMEOUT: ${goReadError(port, f)}`;
  return f.rawReply
    ? ''
    : 'OTHER: No data received from the server. Cannot guarantee the server received the request.';
}

/** Returns `agnhost connect`, which tests a TCP or UDP port. Models: test/images/agnhost/connect */
export function agnhostConnect(net: NetAccess): Tool {
  return (c) => {
    const attempt = parseConnect(c.args.slice(1));
    const finding = c.result as Finding | undefined;
    if (typeof attempt !== 'string' && !finding) {
      net.send(c.pid, attempt);
      return {};
    }
    const failure = typeof attempt === 'string' ? attempt : failureOf(attempt, finding!);
    if (failure === '') return 0;
    c.err(`${failure}\n`);
    return 1;
  };
}
