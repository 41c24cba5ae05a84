import { baseName } from '../../paths.ts';
import { signalName, SIGNALS } from '../../system/signals.ts';
import { compileRegex } from '../../text/Regex.ts';
import type { ProcessInfo, Tool, ToolContext } from '../../Tool.ts';
import { NotModelled, ToolError } from '../../ToolError.ts';
import { printLines } from '../input.ts';
import { parseOptions } from '../options.ts';

/** Returns the signal that a word names, for `ToolContext.kill`. */
export function parseSignal(word: string): string {
  const name = signalName(word);
  if (name === undefined) throw new ToolError(`${word}: invalid signal specification`);
  return name === 'EXIT' ? '0' : name;
}

/** Splits `-9`, `-HUP` or `-s HUP` from the front of the arguments. */
function splitSignal(args: readonly string[]): readonly [string, readonly string[]] {
  const [first = '', second = ''] = args;
  if (first === '-s' || first === '--signal') return [parseSignal(second), args.slice(2)];
  return /^-(\d+|\w{3,})$/.test(first)
    ? [parseSignal(first.slice(1)), args.slice(1)]
    : ['TERM', args];
}

/** Returns the name of a process, as `ps -o comm` prints it. */
export function commandName(p: ProcessInfo): string {
  return baseName(p.argv[0] ?? '');
}

function sendAll(c: ToolContext, pids: readonly number[], signal: string): number {
  const failures = pids.flatMap((pid) => {
    const why = c.kill(pid, signal);
    return why === undefined
      ? []
      : c.busybox
        ? `can't kill pid ${pid}: ${why}`
        : `(${pid}) - ${why}`;
  });
  if (failures.length > 0) throw new ToolError(failures.join('\n'));
  return pids.length > 0 ? 0 : 1;
}

/** Runs `kill`. */
export function sendSignals(c: ToolContext, args: readonly string[]): number {
  if (args[0] === '-l') {
    const convert = (word: string): string =>
      /^\d/.test(word)
        ? parseSignal(`${Number(word) % 128}`)
        : `${SIGNALS.indexOf(parseSignal(word))}`;
    return printLines(c, args.length > 1 ? args.slice(1).map(convert) : SIGNALS.slice(1));
  }
  const [signal, rest] = splitSignal(args);
  const pids = parseOptions(rest, '').operands.map((word) => {
    if (/^(0|-\d+)$/.test(word)) throw new NotModelled('signals to process groups');
    if (!/^\d+$/.test(word)) throw new ToolError(`${word}: arguments must be process or job IDs`);
    return Number(word);
  });
  if (pids.length === 0) throw new ToolError('usage: kill [-s sigspec | -sigspec] pid ...', 2);
  return sendAll(c, pids, signal);
}

function pidsNamed(c: ToolContext, names: readonly string[]): number[] {
  return c.processes().flatMap((p) => (!p.isCaller && names.includes(commandName(p)) ? p.pid : []));
}

const pgrep: Tool = (c) => {
  const [signal, args] = c.name === 'pkill' ? splitSignal(c.args) : ['', c.args];
  const o = parseOptions(args, 'f|full x|exact l a c n o');
  const [pattern] = o.operands;
  if (pattern === undefined) throw new ToolError('no matching criteria specified', 2);
  const regex = compileRegex(o.has('x') ? `^(${pattern})$` : pattern, 'extended');
  const found = c
    .processes()
    .filter((p) => !p.isCaller && regex.test(o.has('f') ? p.argv.join(' ') : commandName(p)))
    .slice(o.has('n') ? -1 : 0, o.has('o') ? 1 : undefined);
  if (signal !== '')
    return sendAll(
      c,
      found.map((p) => p.pid),
      signal,
    );
  const line = (p: ProcessInfo): string =>
    [p.pid, ...(o.has('a') ? p.argv : o.has('l') ? [commandName(p)] : [])].join(' ');
  printLines(c, o.has('c') ? [String(found.length)] : found.map(line));
  return found.length > 0 ? 0 : 1;
};

/** Tools that find processes and send signals. */
export const SIGNAL_TOOLS: Readonly<Record<string, Tool>> = {
  kill: (c) => sendSignals(c, c.args),
  pgrep,
  pkill: pgrep,
  killall: (c) => {
    const [signal, args] = splitSignal(c.args);
    const o = parseOptions(args, 'q');
    const pids = pidsNamed(c, o.operands);
    if (pids.length > 0 || o.has('q')) return sendAll(c, pids, signal);
    throw new ToolError(`${o.operands.join(' ')}: no process killed`);
  },
  pidof: (c) => {
    const pids = pidsNamed(c, parseOptions(c.args, '').operands);
    return pids.length > 0 ? printLines(c, [pids.reverse().join(' ')]) : 1;
  },
};
