import { KERNEL_RELEASE, randomUuid } from '../system/KernelFiles.ts';
import type { Tool, ToolContext } from '../Tool.ts';
import { NotModelled, ToolError } from '../ToolError.ts';
import { account, accountName, nameOrId } from './accounts.ts';
import { printLines } from './input.ts';
import { parseOptions } from './options.ts';

function printIdentity(c: ToolContext, args: readonly string[]): number {
  const o = parseOptions(args, 'u|user g|group G|groups n|name r|real');
  const [name] = o.operands;
  const entry = name === undefined ? undefined : account(c, 'passwd', name);
  if (name !== undefined && !entry) throw new ToolError(`'${name}': no such user`);
  const user = entry ? { uid: Number(entry[2]), gid: Number(entry[3]), groups: [] } : c.user;
  const groups = [...new Set([user.gid, ...user.groups])];
  if (o.has('u') || o.has('g') || o.has('G')) {
    const ids = o.has('u') ? [user.uid] : o.has('g') ? [user.gid] : groups;
    const database = o.has('u') ? 'passwd' : 'group';
    return printLines(c, [ids.map((n) => (o.has('n') ? nameOrId(c, database, n) : n)).join(' ')]);
  }
  const both = (database: 'passwd' | 'group', n: number): string =>
    `${n}(${accountName(c, database, n) ?? ''})`.replace('()', '');
  const all = (c.busybox ? groups.sort((a, b) => a - b) : groups).map((n) => both('group', n));
  const ids = `uid=${both('passwd', user.uid)} gid=${both('group', user.gid)}`;
  return printLines(c, [`${ids} groups=${all.join(',')}`]);
}

const hostname: Tool = (c) => {
  const o = parseOptions(c.args, 'f|fqdn|long s|short d|domain i|ip-address I|all-ip-addresses');
  if (o.operands.length > 0) throw new ToolError('sethostname: Operation not permitted');
  if (o.given.length === 0) return printLines(c, [c.hostname]);
  const short = c.hostname.split('.')[0]!;
  const entries = (c.files.find('/etc/hosts')?.text ?? '').split('\n').map((l) => l.split(/\s+/));
  const [ip, full = c.hostname] = entries.find((e) => e.includes(c.hostname, 1)) ?? [];
  if (o.has('i') || o.has('I')) {
    if (ip === undefined) throw new ToolError('Name or service not known');
    return printLines(c, [o.has('I') ? `${ip} ` : ip]);
  }
  const name = o.has('s') ? short : o.has('d') ? full.slice(short.length + 1) : full;
  return printLines(c, name === '' ? [] : [name]);
};

const uname: Tool = (c) => {
  const o = parseOptions(c.args, 'a|all s n r v m o');
  const parts = {
    s: 'Linux',
    n: c.hostname,
    r: KERNEL_RELEASE,
    v: '#1 SMP',
    m: 'x86_64',
    o: 'GNU/Linux',
  };
  const wanted = Object.entries(parts).filter(([letter]) => o.has('a') || o.has(letter));
  return printLines(c, [wanted.map(([, text]) => text).join(' ') || parts.s]);
};

/** Returns a tool without options that prints one line. */
function printing(line: (c: ToolContext) => string): Tool {
  return (c) => {
    const [extra] = parseOptions(c.args, '').operands;
    if (extra !== undefined) throw new ToolError(`extra operand '${extra}'`);
    return printLines(c, [line(c)]);
  };
}

/** Tools that describe the user and the machine. */
export const IDENTITY_TOOLS: Readonly<Record<string, Tool>> = {
  id: (c) => printIdentity(c, c.args),
  groups: (c) => printIdentity(c, ['-Gn', ...c.args]),
  hostname,
  uname,
  arch: printing(() => 'x86_64'),
  whoami: printing((c) => {
    const name = accountName(c, 'passwd', c.user.uid);
    if (name !== undefined) return name;
    throw new ToolError(
      `${c.busybox ? 'unknown uid' : 'cannot find name for user ID'} ${c.user.uid}`,
    );
  }),
  nproc: printing((c) => {
    const count = c.files.find('/proc/cpuinfo')?.text.match(/^processor/gm)?.length;
    if (!count) throw new NotModelled('the processors of this machine');
    return String(count);
  }),
  uuidgen: printing(randomUuid),
  tty: (c) => {
    if (!parseOptions(c.args, 's').has('s'))
      c.out(c.isTerminal(0) ? '/dev/pts/0\n' : 'not a tty\n');
    return c.isTerminal(0) ? 0 : 1;
  },
  which: (c) => {
    const paths = parseOptions(c.args, 'a').operands.map((name) => c.which(name));
    printLines(
      c,
      paths.filter((path) => path !== undefined),
    );
    return paths.length === 0 || paths.includes(undefined) ? 1 : 0;
  },
};
