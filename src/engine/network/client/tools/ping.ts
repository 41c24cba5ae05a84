import type { Tool, ToolContext } from '../../../shell/Tool.ts';
import { ToolError } from '../../../shell/ToolError.ts';
import { parseOptions } from '../../../shell/tools/options.ts';
import { MS } from '../../../sim/time.ts';
import type { Finding } from '../NetTask.ts';
import { secondsOption } from '../parseFetch.ts';
import { resolveHost } from './lookupTools.ts';
import type { NetAccess } from './NetAccess.ts';

/** Times in µs. */
interface Pinging {
  readonly ip: string;
  readonly since: number;
  sent: number;
  received: number;
  min: number;
  max: number;
  sum: number;
}

const ms = (us: number): string => (us / MS).toFixed(3);

function summary(
  c: ToolContext,
  host: string,
  { sent, received, min, max, sum, since }: Pinging,
): number {
  const loss = `${Math.floor((100 * (sent - received)) / (sent || 1))}% packet loss`;
  const rest = c.busybox
    ? `packets received, ${loss}`
    : `received, ${loss}, time ${Math.round((c.now - since) / MS)}ms`;
  c.out(`\n--- ${host} ping statistics ---\n${sent} packets transmitted, ${received} ${rest}\n`);
  if (received === 0) return 1;
  c.out(
    `${c.busybox ? 'round-trip' : 'rtt'} min/avg/max = ${[min, sum / received, max].map(ms).join('/')} ms\n`,
  );
  return 0;
}

/** Returns `ping`. Its packets pass the nodes' rules like all others. */
export function ping(net: NetAccess): Tool<Pinging> {
  return (c) => {
    const o = parseOptions(c.args, 'c= i= W= w= q n 4');
    const [host] = o.operands;
    if (host === undefined) throw new ToolError('usage error: Destination address required');
    if (!c.state) {
      const found = resolveHost(c, net, host);
      if (!found) return {};
      const ip = found[0]?.data;
      if (!ip && c.busybox) throw new ToolError(`bad address '${host}'`);
      if (!ip) throw new ToolError(`${host}: Name or service not known`, 2);
      c.out(`PING ${host} (${ip})${c.busybox ? ': 56 data bytes' : ' 56(84) bytes of data.'}\n`);
      c.onSignal('INT', 'handle');
      c.state = { ip, since: c.now, sent: 0, received: 0, min: 0, max: 0, sum: 0 };
      return { until: c.now };
    }
    const s = (c.state = { ...c.state });
    const intervalUs = Math.max(10 * MS, secondsOption(o, 'i', 1));
    const count = o.number('c', Infinity);
    const leftUs = s.since + (secondsOption(o, 'w') || Infinity) - c.now;
    const finding = c.result as Finding | undefined;
    if (finding?.outcome === 'ok') {
      const us = finding.totalUs;
      Object.assign(s, {
        min: Math.min(s.min || us, us),
        max: Math.max(s.max, us),
        sum: s.sum + us,
      });
      s.received++;
      const seq = c.busybox ? `seq=${s.sent - 1}` : `icmp_seq=${s.sent}`;
      if (!o.has('q')) c.out(`64 bytes from ${s.ip}: ${seq} ttl=64 time=${ms(us)} ms\n`);
    }
    if (c.takeSignal() || s.sent >= count || leftUs <= 0) return summary(c, host, s);
    if (finding) return { until: Math.max(c.now, s.since + s.sent * intervalUs) };
    const waitUs = ++s.sent < count ? intervalUs : secondsOption(o, 'W', 10) || intervalUs;
    net.send(c.pid, {
      kind: 'echo',
      host: s.ip,
      port: 0,
      connectTimeoutUs: Math.min(waitUs, leftUs),
    });
    return {};
  };
}
