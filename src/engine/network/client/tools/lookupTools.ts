import type { Tool, ToolContext } from '../../../shell/Tool.ts';
import { NotModelled, ToolError } from '../../../shell/ToolError.ts';
import { account } from '../../../shell/tools/accounts.ts';
import { printLines } from '../../../shell/tools/input.ts';
import { parseOptions } from '../../../shell/tools/options.ts';
import type { DnsRecord } from '../../dns/Dns.ts';
import { resolverConfig } from '../../dns/ResolverConfig.ts';
import { ipv4Number } from '../../netfilter/ranges.ts';
import { clientOutput } from '../clientOutput.ts';
import type { LookupRequest } from '../NetRequest.ts';
import type { Finding } from '../NetTask.ts';
import { parseLookup } from '../parseLookup.ts';
import { printOutput } from './fetchTool.ts';
import type { NetAccess } from './NetAccess.ts';

/** An address with its canonical name. */
type Resolved = Pick<DnsRecord, 'name' | 'data'>;

const withoutDot = (name: string): string => name.replace(/\.$/, '');
const recordsOf = (f: Finding): readonly DnsRecord[] => f.asked.flatMap((a) => a.answer.answers);
const resolverOf = (c: ToolContext) =>
  resolverConfig(
    c.files.find('/etc/resolv.conf')?.text ?? '',
    c.files.find('/etc/hosts')?.text ?? '',
  );

/** Returns the result of a request, or sends the request in a step that has no result. */
function findingOf(c: ToolContext, net: NetAccess, request: LookupRequest): Finding | undefined {
  if (!c.result) net.send(c.pid, request);
  return c.result as Finding | undefined;
}

/** Resolves a name as the C library does. Is undefined while the tool has to wait. */
export function resolveHost(
  c: ToolContext,
  net: NetAccess,
  name: string,
): readonly Resolved[] | undefined {
  const { hosts } = resolverOf(c);
  if (ipv4Number(name) >= 0) return [{ name, data: name }];
  if (Object.hasOwn(hosts, name)) return [{ name, data: hosts[name]! }];
  const finding = findingOf(c, net, parseLookup('nslookup', ['-type=A', name]));
  return finding && recordsOf(finding).filter((r) => r.type === 'A');
}

/** Returns `dig`, or the `nslookup` of BIND or BusyBox. */
export function lookupTool(net: NetAccess, tool: LookupRequest['tool']): Tool {
  return (c) => {
    const request = parseLookup(tool, c.args);
    const finding = findingOf(c, net, request);
    return finding ? printOutput(c, clientOutput(request, finding)) : {};
  };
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
      net.send(c.pid, parseLookup('nslookup', [ips[names.length]!]));
      return {};
    }
    const [first, ...lines] = ips.map((ip, i) => `Address ${i || 1}: ${ip} ${names[i]}`.trimEnd());
    c.out(`Server:    ${server}\n${first}\n\n`);
    if (lines.length === 0) throw new ToolError(`can't resolve '${name}'`);
    return printLines(c, [`Name:      ${name}`, ...lines]);
  };
}

const RELATIONS: Readonly<Record<string, string>> = {
  A: 'has address',
  CNAME: 'is an alias for',
  PTR: 'domain name pointer',
};

/** Returns `host`. */
export function hostTool(net: NetAccess): Tool {
  return (c) => {
    const o = parseOptions(c.args, 't=');
    const f = findingOf(
      c,
      net,
      parseLookup('nslookup', [`-type=${o.value('t') ?? 'A'}`, ...o.operands]),
    );
    if (!f) return {};
    const line = (r: DnsRecord): string =>
      `${withoutDot(r.name)} ${RELATIONS[r.type] ?? `has ${r.type} record`} ${r.data}`;
    if (f.outcome === 'ok') return printLines(c, recordsOf(f).map(line));
    const code = f.outcome === 'not found' ? '3(NXDOMAIN)' : '2(SERVFAIL)';
    c.out(
      f.outcome === 'dns timeout'
        ? ';; no servers could be reached\n'
        : `Host ${o.operands[0]} not found: ${code}\n`,
    );
    return 1;
  };
}

/** Returns `getent`. */
export function getent(net: NetAccess): Tool {
  return (c) => {
    const [database = '', key] = parseOptions(c.args, '').operands;
    if (database !== 'hosts' && database !== 'passwd' && database !== 'group') {
      throw new NotModelled(`the database '${database}'`);
    }
    if (key === undefined) return c.exec(['cat', `/etc/${database}`]);
    if (database !== 'hosts') {
      const entry = account(c, database, key);
      return entry ? printLines(c, [entry.join(':')]) : 2;
    }
    const lines = resolveHost(c, net, key)?.map(
      (r) => `${r.data.padEnd(15)} ${withoutDot(r.name)}`,
    );
    if (!lines) return {};
    return lines.length > 0 ? printLines(c, lines) : 2;
  };
}
