import type { Tool, ToolContext } from '../../../shell/Tool.ts';
import { NotModelled, ToolError } from '../../../shell/ToolError.ts';
import { printLines } from '../../../shell/tools/input.ts';
import { parseOptions } from '../../../shell/tools/options.ts';
import type { DnsRecord } from '../../dns/Dns.ts';
import { withoutDot } from '../../dns/Dns.ts';
import type { ResolverConfig } from '../../dns/ResolverConfig.ts';
import { resolverConfig } from '../../dns/ResolverConfig.ts';
import { busyboxOutput } from '../busyboxLookup.ts';
import { digOutput } from '../digOutput.ts';
import { hostOutput, nslookupOutput } from '../lookupOutput.ts';
import type { LookupRequest } from '../NetRequest.ts';
import type { Finding } from '../NetTask.ts';
import { parseLookup, parseType, plainLookup } from '../parseLookup.ts';
import { bindLookup } from './bindLookup.ts';
import type { Exchange, Printed } from './exchangeTool.ts';
import { exchangeTool } from './exchangeTool.ts';
import type { NetAccess } from './NetAccess.ts';
import { ipv4Number } from '../../../go/ip.ts';

/** An address with its canonical name. */
type Resolved = Pick<DnsRecord, 'name' | 'data'>;

const OUTPUTS = { dig: digOutput, nslookup: nslookupOutput, busybox: busyboxOutput };

/** Returns the records of all answers. */
export function recordsOf(f: Finding): readonly DnsRecord[] {
  return f.asked.flatMap((a) => a.answer.answers);
}

function resolverOf(c: ToolContext): ResolverConfig {
  const text = (path: string): string => c.files.find(path)?.text ?? '';
  return resolverConfig(text('/etc/resolv.conf'), text('/etc/hosts'));
}

function* addressesOf(c: ToolContext, name: string): Exchange<readonly Resolved[]> {
  const { hosts } = resolverOf(c);
  if (ipv4Number(name) >= 0) return [{ name, data: name }];
  if (Object.hasOwn(hosts, name)) return [{ name, data: hosts[name]! }];
  return recordsOf(yield plainLookup(name)).filter((r) => r.type === 'A');
}

/** Resolves a name as the C library does. Is undefined while the tool has to wait. */
export function resolveHost(
  c: ToolContext,
  net: NetAccess,
  name: string,
): readonly Resolved[] | undefined {
  const exchange = addressesOf(c, name);
  const first = exchange.next();
  const step = first.done || !c.result ? first : exchange.next(c.result as Finding);
  if (step.done) return step.value;
  net.send(c.pid, step.value);
  return undefined;
}

function* lookUp(c: ToolContext, r: LookupRequest, format: typeof digOutput): Exchange<Printed> {
  if (r.server.includes(':')) throw new NotModelled(`the server ${r.server}`);
  const server = r.server && (yield* addressesOf(c, r.server))[0]?.data;
  if (server === undefined) {
    throw new ToolError(
      r.bind ? `couldn't get address for '${r.server}': not found` : `bad address '${r.server}'`,
    );
  }
  const f = yield* bindLookup({ ...r, server }, { resolver: resolverOf(c), now: c.now });
  if (!f.truncated) return format(r, f);
  const { stdout, exit } = format({ ...r, tcp: true }, f);
  const note = r.hidden?.includes('comments') ? '' : ';; Truncated, retrying in TCP mode.\n';
  return { stdout: note + stdout, exit };
}

/** Returns `dig`, or the `nslookup` of BIND or BusyBox. */
export function lookupTool(net: NetAccess, tool: LookupRequest['tool']): Tool {
  return exchangeTool(net, (c) => lookUp(c, parseLookup(tool, c.args), OUTPUTS[tool]));
}

/** Returns `host`. */
export function hostTool(net: NetAccess): Tool {
  return exchangeTool(net, (c) => {
    const o = parseOptions(c.args, 't= W= R= T 4');
    const options = [`-timeout=${o.value('W') ?? 5}`, `-retry=${o.value('R') ?? 2}`];
    const r = parseLookup('nslookup', [...options, ...o.operands]);
    const type = o.value('t');
    const types = type === undefined || r.types[0] === 'PTR' ? r.types : [parseType(type)];
    return lookUp(c, { ...r, types, tcp: o.has('T') }, hostOutput);
  });
}

/** The server's address and those of the name, and the names that they resolve to so far. */
interface ReverseLookups {
  readonly ips: readonly string[];
  readonly names: readonly string[];
}

/** Returns the `nslookup` of BusyBox up to 1.28, which uses the C library and its search list. */
export function oldNslookup(net: NetAccess): Tool<ReverseLookups> {
  return (c) => {
    const [name] = parseOptions(c.args, '').operands;
    const server = resolverOf(c).nameservers[0] ?? '127.0.0.1';
    if (name === undefined) throw new ToolError('usage: nslookup HOST [SERVER]');
    if ((c.args[1] ?? server) !== server) throw new NotModelled('another server in BusyBox 1.28');
    if (c.state) {
      const found = recordsOf(c.result as Finding)[0]?.data ?? '';
      c.state = { ...c.state, names: [...c.state.names, withoutDot(found)] };
    } else {
      const found = resolveHost(c, net, name);
      if (!found) return {};
      c.state = { ips: [server, ...found.map((r) => r.data)], names: [] };
    }
    const { ips, names } = c.state;
    if (names.length < ips.length) {
      net.send(c.pid, plainLookup(ips[names.length]!));
      return {};
    }
    const [first, ...lines] = ips.map((ip, i) => `Address ${i || 1}: ${ip} ${names[i]}`.trimEnd());
    c.out(`Server:    ${server}\n${first}\n\n`);
    if (lines.length === 0) throw new ToolError(`can't resolve '${name}'`);
    return printLines(c, [`Name:      ${name}`, ...lines]);
  };
}
