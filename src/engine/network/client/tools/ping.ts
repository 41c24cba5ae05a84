import type { Tool, ToolContext } from '../../../shell/Tool.ts';
import { ToolError } from '../../../shell/ToolError.ts';
import { parseOptions } from '../../../shell/tools/options.ts';
import { MS } from '../../../sim/time.ts';
import { DEFAULT_TTL } from '../../path/Flight.ts';
import type { Finding } from '../NetTask.ts';
import { secondsOption } from '../parseFetch.ts';
import type { NetAccess } from './NetAccess.ts';
import { destinationIP, integerOption, milliseconds } from './probeOptions.ts';

/** Times in µs. A stored process of an earlier release lacks the optional fields. */
interface Pinging {
  readonly ip: string;
  readonly since: number;
  sent: number;
  received: number;
  min: number;
  max: number;
  sum: number;
  squares?: number;
  errors?: number;
  lastSentAt?: number;
  /** The id of all its requests. */
  id?: number;
  /** Errors on their way; an unreachable host is reported after later requests were sent. */
  pending?: readonly { readonly at: number; readonly line: string }[];
}

const ICMP_HEADER = 8;
const IP_HEADER = 20;

const REASONS = {
  ttl: 'Time to live exceeded',
  host: 'Destination Host Unreachable',
  port: 'Destination Port Unreachable',
};

function summary(c: ToolContext, host: string, s: Pinging, busybox: boolean): number {
  const { sent, received, min, max, sum, since, squares = 0, errors, lastSentAt = since } = s;
  const loss = `${Math.floor((100 * (sent - received)) / (sent || 1))}% packet loss`;
  const rest = busybox
    ? `packets received, ${loss}`
    : `received, ${errors ? `+${errors} errors, ` : ''}${loss}, time ${Math.round((lastSentAt - since) / MS)}ms`;
  c.out(`\n--- ${host} ping statistics ---\n${sent} packets transmitted, ${received} ${rest}\n`);
  const mean = sum / received;
  const times = [min, mean, max].map(milliseconds).join('/');
  const deviation = milliseconds(Math.sqrt(Math.max(0, squares / received - mean * mean)));
  if (received > 0)
    c.out(
      busybox
        ? `round-trip min/avg/max = ${times} ms\n`
        : `rtt min/avg/max/mdev = ${times}/${deviation} ms\n`,
    );
  else if (!busybox) c.out('\n');
  return received > 0 ? 0 : 1;
}

/** Counts the result of a request, and returns the lines that are due. */
function takeResult(
  c: ToolContext,
  s: Pinging,
  finding: Finding,
  { bytes, busybox }: { bytes: number; busybox: boolean },
): string {
  const { outcome, totalUs: us, icmp: { ttl = DEFAULT_TTL, error } = {} } = finding;
  s.id = finding.localPort;
  const errors = [...(s.pending ?? [])];
  if (error && !busybox)
    errors.push({
      at: c.now - us + error.us,
      line: `From ${error.from} icmp_seq=${s.sent} ${REASONS[error.reason]}\n`,
    });
  s.pending = errors.filter(({ at }) => at > c.now);
  s.errors = (s.errors ?? 0) + errors.length - s.pending.length;
  const due = errors.map(({ at, line }) => (at > c.now ? '' : line)).join('');
  if (outcome !== 'ok') return due;
  s.received++;
  s.min = Math.min(s.min || us, us);
  s.max = Math.max(s.max, us);
  s.sum += us;
  s.squares = (s.squares ?? 0) + us * us;
  const sequence = busybox ? `seq=${s.sent - 1}` : `icmp_seq=${s.sent}`;
  return `${due}${bytes} bytes from ${s.ip}: ${sequence} ttl=${ttl} time=${milliseconds(us)} ms\n`;
}

/** Returns `ping`. Its packets pass the nodes' rules like all others. */
export function ping(net: NetAccess, hasIputils = false): Tool<Pinging> {
  return (c) => {
    const o = parseOptions(c.args, 'c= i= W= w= t= s= M= q n 4');
    const busybox = c.busybox && !hasIputils;
    const [host = ''] = o.operands;
    const ttl = integerOption(o, 't', DEFAULT_TTL, [1, 255]);
    const size = integerOption(o, 's', 56, [0, 65_507]);
    const bytes = size + ICMP_HEADER;
    if (!/^(do|want|dont)$/.test(o.value('M') ?? 'want'))
      throw new ToolError(`invalid -M argument: ${o.value('M')}`, 2);
    if (!c.state) {
      const ip = destinationIP(c, net, host);
      if (!ip) return {};
      c.out(
        `PING ${host} (${ip})${busybox ? `: ${size} data bytes` : ` ${size}(${bytes + IP_HEADER}) bytes of data.`}\n`,
      );
      c.onSignal('INT', 'handle');
      c.state = { ip, since: c.now, sent: 0, received: 0, min: 0, max: 0, sum: 0 };
      return { until: c.now };
    }
    const s = (c.state = { ...c.state });
    const intervalUs = Math.max(10 * MS, secondsOption(o, 'i', 1));
    const count = o.number('c', Infinity);
    const leftUs = s.since + (secondsOption(o, 'w') || Infinity) - c.now;
    const finding = c.result as Finding | undefined;
    if (finding?.icmp?.mtu) {
      c.err(`ping: local error: message too long, mtu=${finding.icmp.mtu}\n`);
      s.errors = (s.errors ?? 0) + 1;
      return { until: c.now + intervalUs };
    }
    const lines = finding && takeResult(c, s, finding, { bytes, busybox });
    if (lines && !o.has('q')) c.out(lines);
    if (c.takeSignal() || s.sent >= count || leftUs <= 0) return summary(c, host, s, busybox);
    if (finding) return { until: Math.max(c.now, s.since + s.sent * intervalUs) };
    const waitUs = ++s.sent < count ? intervalUs : secondsOption(o, 'W', 10) || intervalUs;
    s.lastSentAt = c.now;
    net.send(c.pid, {
      kind: 'echo',
      host: s.ip,
      port: 0,
      local: { port: s.id ?? 0 },
      ttl,
      ...(o.value('M') === 'do' && { unfragmented: bytes + IP_HEADER }),
      echo: { sequence: busybox ? s.sent - 1 : s.sent, bytes },
      connectTimeoutUs: Math.min(waitUs, leftUs),
    });
    return {};
  };
}
