import { formatTime } from '../../text/formatTime.ts';
import type { ProcessInfo, Tool, ToolContext } from '../../Tool.ts';
import { NotModelled } from '../../ToolError.ts';
import { nameOrId } from '../accounts.ts';
import { printLines } from '../input.ts';
import type { Options } from '../options.ts';
import { parseOptions } from '../options.ts';
import { commandName } from './kill.ts';

/** Header, width (negative: aligned to the left) and value. */
type Column = readonly [string, number, (p: ProcessInfo, c: ToolContext) => string | number];

const commandLine = (p: ProcessInfo): string => p.argv.join(' ').replaceAll('\n', ' ');

/** Times and sizes of processes are not modelled and print as 0. */
const COLUMNS = new Map<string, Column>([
  ['pid', ['PID', 7, (p) => p.pid]],
  ['ppid', ['PPID', 7, (p) => p.parent]],
  ['user', ['USER', -8, (p, c) => nameOrId(c, 'passwd', p.user.uid)]],
  ['group', ['GROUP', -8, (p, c) => nameOrId(c, 'group', p.user.gid)]],
  ['uid', ['UID', 5, (p) => p.user.uid]],
  ['gid', ['GID', 5, (p) => p.user.gid]],
  ['comm', ['COMMAND', -15, commandName]],
  ['args', ['COMMAND', -27, commandLine]],
  ['command', ['COMMAND', -27, commandLine]],
  ['cmd', ['CMD', -27, commandLine]],
  ['stat', ['STAT', -4, (p) => (p.busy ? 'R' : 'S')]],
  ['tty', ['TTY', -8, () => '?']],
  ['stime', ['STIME', 5, (p) => formatTime('%R', p.startedAt)]],
  ['etime', ['ELAPSED', 11, (p, c) => formatTime('%T', c.now - p.startedAt).replace(/^00:/, '')]],
  ['time', ['TIME', 8, () => '00:00:00']],
  ['bsdtime', ['TIME', 6, () => '0:00']],
  ['c', ['C', 2, () => 0]],
  ['%cpu', ['%CPU', 4, (p) => (p.busy && !p.isCaller ? '100' : '0.0')]],
  ['%mem', ['%MEM', 4, () => '0.0']],
  ['vsz', ['VSZ', 6, () => 0]],
  ['rss', ['RSS', 5, () => 0]],
]);

function columnsOf(o: Options): readonly Column[] {
  let list = 'pid,tty,time,comm=CMD';
  if (o.has('f')) list = 'user=UID,pid,ppid,c,stime,tty,time,cmd';
  if (o.has('x')) list = 'pid,tty,stat,bsdtime,args';
  if (o.has('u')) list = 'user,pid,%cpu,%mem,vsz,rss,tty,stat,stime=START,bsdtime,args';
  return (o.values('o').join() || list).split(/[, ]/).map((item) => {
    const [key = '', header] = item.split('=');
    const column = COLUMNS.get(key);
    if (!column) throw new NotModelled(`the column ${key}`);
    return [header ?? column[0], column[1], column[2]];
  });
}

/** `ps`. */
export const ps: Tool = (c) => {
  const args = c.args.map((arg, i) => (i === 0 ? arg.replace(/^(?=[a-z])/, '-') : arg));
  const o = parseOptions(args, 'a u x e|A f w o= p|pid= no-headers');
  const pids = [...o.values('p'), ...o.operands].flatMap((list) => list.split(',').map(Number));
  const all = c.processes().filter((p) => pids.length === 0 || pids.includes(p.pid));
  if (c.busybox && !o.has('o')) {
    const user = (p: ProcessInfo): string => nameOrId(c, 'passwd', p.user.uid).padEnd(8);
    const rows = all.map((p) => `${String(p.pid).padStart(5)} ${user(p)}  0:00 ${commandLine(p)}`);
    printLines(c, ['PID   USER     TIME  COMMAND', ...rows]);
  } else {
    const columns = columnsOf(o);
    const line = (cell: (column: Column) => string | number): string =>
      columns
        .map((k) => String(cell(k)).padStart(k[1]).padEnd(-k[1]))
        .join(' ')
        .trimEnd();
    const header = line((k) => k[0]);
    if (header !== '' && !o.has('no-headers')) c.out(`${header}\n`);
    printLines(
      c,
      all.map((p) => line((k) => k[2](p, c))),
    );
  }
  return all.length > 0 ? 0 : 1;
};
