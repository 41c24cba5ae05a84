import type { Tool } from '../../../shell/Tool.ts';
import { NotModelled } from '../../../shell/ToolError.ts';
import { parseOptions } from '../../../shell/tools/options.ts';
import type { Finding } from '../NetTask.ts';
import { secondsOption } from '../parseFetch.ts';
import type { NetAccess } from './NetAccess.ts';
import { destinationIP, integerOption, milliseconds } from './probeOptions.ts';

interface Tracing {
  readonly ip: string;
  /** The probes that have ended. */
  readonly done: number;
  /** The results for the present hop, and the last address among them. */
  readonly line: string;
  readonly from: string;
  /** A probe of this hop has reached the destination, or found it unreachable. */
  readonly isLast: boolean;
}

const FIRST_PORT = 33_434;

function afterProbe(s: Tracing, { outcome, icmp, totalUs }: Finding, isNumeric: boolean): Tracing {
  const done = s.done + 1;
  if (outcome === 'timeout') return { ...s, done, line: `${s.line} *` };
  const { from = s.ip, reason } = icmp?.error ?? {};
  const name = from === s.from ? '' : isNumeric ? ` ${from}` : ` ${from} (${from})`;
  const line = `${s.line}${name}  ${milliseconds(totalUs)} ms${reason === 'host' ? ' !H' : ''}`;
  return { ...s, done, line, from, isLast: s.isLast || reason !== 'ttl' };
}

/** Returns `traceroute`. It sends one probe at a time, and looks up no names for the hops. */
export function traceroute(net: NetAccess): Tool<Tracing> {
  return (c) => {
    const o = parseOptions(c.args, 'n I|icmp m|max-hops= q|queries= w|wait= N= 4');
    const [host = '', length] = o.operands;
    if (length !== undefined) throw new NotModelled('a packet length');
    const hops = integerOption(o, 'm', 30, [1, 255]);
    const probes = integerOption(o, 'q', 3, [1, 10]);
    const connectTimeoutUs = Math.max(1, secondsOption(o, 'w', 5));
    let s = c.state;
    if (s) {
      if (!c.result) return {};
      s = afterProbe(s, c.result as Finding, o.has('n'));
      if (s.done % probes === 0) {
        c.out(`${String(s.done / probes).padStart(2)} ${s.line}\n`);
        if (s.isLast || s.done === hops * probes) return 0;
        s = { ...s, line: '', from: '' };
      }
    } else {
      const ip = destinationIP(c, net, host);
      if (!ip) return {};
      c.out(
        `traceroute to ${host} (${ip}), ${hops} hops max, ${c.busybox ? 46 : 60} byte packets\n`,
      );
      s = { ip, done: 0, line: '', from: '', isLast: false };
    }
    c.state = s;
    const probe = { host: s.ip, ttl: Math.floor(s.done / probes) + 1, connectTimeoutUs };
    net.send(
      c.pid,
      o.has('I')
        ? { ...probe, kind: 'echo', port: 0 }
        : { ...probe, kind: 'datagram', port: FIRST_PORT + s.done },
    );
    return {};
  };
}
