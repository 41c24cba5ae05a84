import { MS, SECOND } from '../../../sim/time.ts';
import { formatTime } from '../../text/formatTime.ts';
import type { Environment, Tool, ToolContext, Wait } from '../../Tool.ts';
import { ToolError } from '../../ToolError.ts';
import { printLines } from '../input.ts';
import { parseOptions } from '../options.ts';
import { CLEAR_SCREEN } from '../printing.ts';
import { parseDuration } from '../units.ts';
import { parseSignal } from './kill.ts';

/** Returns the wait for a duration, which may be infinite. Starting a process takes 1 ms at least. */
export function after(c: ToolContext, us: number): Wait {
  return Number.isFinite(us) ? { until: c.now + Math.max(MS, Math.round(us)) } : {};
}

/** Returns whether the time of a wait has come. */
export function isOver(c: ToolContext, wait: Wait): boolean {
  return (wait.until ?? Infinity) <= c.now;
}

const sleep: Tool<Wait> = (c) => {
  if (!c.state) {
    if (c.args.length === 0) throw new ToolError('missing operand');
    const us = c.args.reduce((sum, arg) => sum + parseDuration(arg, c.busybox), 0);
    c.state = after(c, c.name === 'usleep' ? us / SECOND : us);
  }
  return isOver(c, c.state) ? 0 : c.state;
};

function checked(c: ToolContext, argv: readonly string[]): readonly string[] {
  const [word] = argv;
  if (word === undefined) throw new ToolError('missing operand', 125);
  if (c.which(word) || c.files.find(word)) return argv;
  throw new ToolError(
    `${c.busybox ? "can't execute " : ''}'${word}': No such file or directory`,
    127,
  );
}

const listed = (env: Environment): readonly string[] => Object.entries(env).map((e) => e.join('='));

const env: Tool = (c) => {
  const o = parseOptions(c.args, '+i|ignore-environment u|unset=');
  const entries = Object.entries(o.has('i') ? {} : c.env).filter(
    ([n]) => !o.values('u').includes(n),
  );
  const argv = [...o.operands];
  while (argv[0]?.includes('=')) {
    const [name = '', ...value] = argv.shift()!.split('=');
    entries.push([name, value.join('=')]);
  }
  const changed = Object.fromEntries(entries);
  return argv.length > 0 ? c.exec(checked(c, argv), changed) : printLines(c, listed(changed));
};

const printenv: Tool = (c) => {
  const names = parseOptions(c.args, '').operands;
  const values = names.filter((name) => Object.hasOwn(c.env, name)).map((name) => c.env[name]!);
  printLines(c, names.length > 0 ? values : listed(c.env));
  return values.length === names.length ? 0 : 1;
};

function withDescendants(c: ToolContext, pid: number): readonly number[] {
  const pids = [pid];
  for (const p of c.processes()) if (pids.includes(p.parent)) pids.push(p.pid);
  return pids;
}

const timeout: Tool<{ child: number; wait: Wait; fired: boolean }> = (c) => {
  const o = parseOptions(c.args, '+s|signal= k|kill-after= preserve-status foreground');
  const [duration = '', ...argv] = o.operands;
  const signal = parseSignal(o.value('s') ?? 'TERM');
  const limit = (text = '0'): Wait => after(c, parseDuration(text, c.busybox) || Infinity);
  c.state ??= { wait: limit(duration), child: c.spawn(checked(c, argv)), fired: false };
  const { child, wait, fired } = c.state;
  if (isOver(c, wait)) {
    const pids = c.busybox || o.has('foreground') ? [child] : withDescendants(c, child);
    for (const pid of pids) c.kill(pid, fired ? 'KILL' : signal);
    c.state = { child, wait: limit(o.value('k')), fired: true };
  }
  const code = c.reap(child);
  if (code === undefined) return { ...c.state.wait, child: true };
  return c.state.fired && code !== 137 && !c.busybox && !o.has('preserve-status') ? 124 : code;
};

/** Its state is the pid of the running command, or 0 between two runs. */
const watch: Tool<number> = (c) => {
  const o = parseOptions(c.args, '+n|interval= t|no-title x|exec d|differences');
  if (o.operands.length === 0) throw new ToolError('missing command');
  const seconds = Math.max(0.1, o.number('n', 2));
  if (c.state) {
    if (c.reap(c.state) === undefined) return { child: true };
    c.state = 0;
    return after(c, seconds * SECOND);
  }
  const command = o.operands.join(' ');
  const title = `Every ${seconds.toFixed(1)}s: ${command}`.padEnd(52);
  if (c.isTerminal(1)) c.out(CLEAR_SCREEN);
  if (!o.has('t')) c.out(`${title}  ${formatTime('%c', c.now)}\n\n`);
  if (o.has('d')) c.err('watch: not modelled: highlighting of differences (-d)\n');
  c.state = c.spawn(o.has('x') ? o.operands : ['sh', '-c', command], { stdin: '' });
  return { child: true };
};

/** Tools that wait or run other programs. */
export const RUNNING_TOOLS: Readonly<Record<string, Tool>> = {
  sleep,
  usleep: sleep,
  env,
  printenv,
  timeout,
  watch,
  nice: (c) => c.exec(checked(c, parseOptions(c.args, '+n=').operands)),
  setsid: (c) => c.exec(checked(c, parseOptions(c.args, '+').operands)),
  stdbuf: (c) => c.exec(checked(c, parseOptions(c.args, '+i= o= e=').operands)),
  nohup: (c) => {
    c.onSignal('HUP', 'ignore');
    return c.exec(checked(c, parseOptions(c.args, '+').operands));
  },
};
