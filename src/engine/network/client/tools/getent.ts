import type { Tool, ToolContext } from '../../../shell/Tool.ts';
import { NotModelled } from '../../../shell/ToolError.ts';
import { account } from '../../../shell/tools/accounts.ts';
import { parseOptions } from '../../../shell/tools/options.ts';
import { withoutDot } from '../../dns/Dns.ts';
import { configLines } from '../../dns/ResolverConfig.ts';
import { plainLookup } from '../parseLookup.ts';
import type { Exchange, Printed } from './exchangeTool.ts';
import { exchangeTool } from './exchangeTool.ts';
import { recordsOf } from './lookupTools.ts';
import type { NetAccess } from './NetAccess.ts';
import { ipv4Number } from '../../../go/ip.ts';

/** An address, the canonical name and its aliases. */
type Entry = readonly string[];

const SOCKET_TYPES = ['STREAM', 'DGRAM', 'RAW'];

const isIpv6 = ([ip]: Entry): boolean => ip!.includes(':');
const hostsOf = (c: ToolContext): readonly Entry[] =>
  configLines(c.files.find('/etc/hosts')?.text ?? '');

/** Finds a name or an address in `/etc/hosts`, and else by DNS. */
function* entriesOf(hosts: readonly Entry[], key: string): Exchange<readonly Entry[]> {
  const own = hosts.filter((entry) => entry.some((w) => w.toLowerCase() === key.toLowerCase()));
  if (own.length > 0) return own.some(isIpv6) ? own.filter(isIpv6) : own;
  const records = recordsOf(yield plainLookup(key));
  const aliases = records.filter((r) => r.type === 'CNAME').map((r) => withoutDot(r.name));
  if (ipv4Number(key) >= 0) return records.slice(0, 1).map((r) => [key, withoutDot(r.data)]);
  return records.filter((r) => r.type === 'A').map((r) => [r.data, withoutDot(r.name), ...aliases]);
}

function glibcLine([ip, ...names]: Entry): string {
  return `${ip!.padEnd(15)} ${names.join(' ')}`;
}

/** Alpine prints one address, and has the canonical name and the key as aliases. */
function alpineLines([entry]: readonly Entry[], key: string): readonly string[] {
  const isAddress = ipv4Number(key) >= 0;
  const [ip, name] = entry ?? (isAddress ? [key, key] : []);
  if (ip === undefined) return [];
  return [`${ip.padEnd(16)}  ${name}  ${name}${isAddress || key === name ? '' : ` ${key}`}`];
}

function* linesOf(c: ToolContext, database: string, key: string): Exchange<readonly string[]> {
  if (database === 'passwd' || database === 'group') {
    const entry = account(c, database, key);
    return entry ? [entry.join(':')] : [];
  }
  if (database === 'hosts') {
    const entries = yield* entriesOf(hostsOf(c), key);
    return c.busybox ? alpineLines(entries, key) : entries.map(glibcLine);
  }
  const hosts = hostsOf(c).filter((entry) => !isIpv6(entry));
  const entries = ipv4Number(key) >= 0 ? [[key, key]] : yield* entriesOf(hosts, key);
  return entries.flatMap(([ip, name], i) =>
    SOCKET_TYPES.map((type, k) => glibcLine([ip!, type.padEnd(6), i + k === 0 ? name! : ''])),
  );
}

function* lookUp(c: ToolContext): Exchange<Printed> {
  const [database = '', ...keys] = parseOptions(c.args, '').operands;
  const known = c.busybox ? /^(hosts|passwd|group)$/ : /^(a?hosts|ahostsv4|passwd|group)$/;
  if (!known.test(database)) throw new NotModelled(`the database '${database}'`);
  if (keys.length === 0 && !database.includes('hosts'))
    return { stdout: c.files.read(`/etc/${database}`), exit: 0 };
  // glibc lists IPv4 only, and ::1 as 127.0.0.1. musl lists nothing.
  const listed = (keys.length > 0 || c.busybox ? [] : hostsOf(c))
    .map(([ip, ...names]) => [ip === '::1' ? '127.0.0.1' : ip!, ...names])
    .filter((entry) => !isIpv6(entry));
  const lines = listed.map(glibcLine);
  let exit = 0;
  for (const key of keys) {
    const found = yield* linesOf(c, database, key);
    lines.push(...found);
    if (found.length === 0) exit = 2;
    if (exit !== 0 && c.busybox) break;
  }
  return { stdout: lines.map((line) => `${line}\n`).join(''), exit };
}

/** Returns the `getent` of glibc or of Alpine. */
export function getent(net: NetAccess): Tool {
  return exchangeTool(net, lookUp);
}
