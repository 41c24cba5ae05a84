import { MINUTE, MS, SECOND } from '../../sim/time.ts';
import { hasInput } from '../system/ProcessTable.ts';
import { shellWord } from '../text/quoting.ts';
import { readCommands } from './readCommands.ts';
import type { Shell } from './Shell.ts';
import type { Frame, FrameOf } from './ShellState.ts';
import { runBuiltin, trace } from './simpleCommand.ts';
import { startCommand } from './startCommand.ts';
import { textPart } from './WordConverter.ts';

/** A loop that only waits for quick requests would otherwise send thousands in a second. */
const UNPACED_ITERATIONS = 200;
const ITERATION_MIN_US = 10 * MS;

function continueLogical(sh: Shell, frame: FrameOf<'logical'>): void {
  const { items, operators } = frame.command;
  const next = operators.indexOf(sh.state.status === 0 ? '&&' : '||', frame.next - 1) + 1;
  if (next === 0) return;
  if (next + 1 < items.length) sh.push({ ...frame, next: next + 1 });
  sh.start(items[next]!);
}

function continueWhile(sh: Shell, frame: FrameOf<'while'>): void {
  const { command } = frame;
  const { status, variables, frames } = sh.state;
  if (frame.testing && (status === 0) === command.until) {
    sh.state.status = frame.status;
    return;
  }
  if (frame.testing) {
    sh.push({ ...frame, testing: false });
    sh.start(command.body);
    return;
  }
  const { c } = sh;
  const isPaced =
    frame.count >= UNPACED_ITERATIONS && c.now > frame.since && c.table.host.virtualTime;
  const since = isPaced ? Math.max(c.now, frame.since + ITERATION_MIN_US) : c.now;
  if (since > c.now) sh.wait = { until: since };
  sh.push({ ...frame, testing: true, status, count: frame.count + 1, since });
  sh.start(command.test);
  if (command.update) sh.start(command.update);
  // An iteration that changed nothing repeats until a file changes or a signal arrives.
  const now = [command, frames.length, status, variables, sh.effects + sh.variables.volatileReads];
  if (now.every((value, i) => value === sh.lastIteration[i])) sh.wait = { files: true, cores: 1 };
  sh.lastIteration = now;
}

function continueFor(sh: Shell, frame: FrameOf<'for'>): void {
  const { command, values, next } = frame;
  if (next >= values.length) return;
  if (sh.isBash && sh.has('xtrace')) {
    trace(sh, `for ${command.name} in ${values.map(shellWord).join(' ')}`);
  }
  sh.variables.set(command.name, values[next]!);
  sh.push({ ...frame, next: next + 1 });
  sh.start(command.body);
}

/** Continues after a branch that ends in `;&` or `;;&`. */
function continueCase(sh: Shell, { value, items: [last, next, ...rest] }: FrameOf<'case'>): void {
  if (!next) return;
  const word = [textPart(value, true)];
  const first = last!.terminator === ';&' ? { ...next, patterns: [word] } : next;
  sh.start({ kind: 'case', word, items: [first, ...rest] });
}

function waitForChildren(sh: Shell, frame: FrameOf<'children'>): void {
  const { c } = sh;
  if (frame.pids.some((pid) => c.table.processes.has(pid))) {
    sh.push(frame);
    sh.wait = { child: true };
    return;
  }
  const codes = frame.pids.map((pid) => c.reap(pid)!);
  const failed = sh.has('pipefail') ? codes.findLast((code) => code !== 0) : undefined;
  sh.finish(failed ?? codes.at(-1)!, codes);
}

function waitForSubstitution(sh: Shell, frame: FrameOf<'substitution'>): void {
  const { c } = sh;
  const pipe = c.table.pipeAt(c.process, frame.fd)!;
  const isClosed = hasInput(pipe, 'all');
  const status = isClosed ? c.reap(frame.pid) : undefined;
  if (status === undefined) {
    sh.push(frame);
    sh.wait = isClosed ? { child: true } : { input: 'all', fd: frame.fd };
    return;
  }
  let end = pipe.text.length;
  while (pipe.text[end - 1] === '\n') end--;
  const text = pipe.text.slice(0, end).replaceAll('\0', '');
  sh.leave(frame);
  const start = sh.state.frames.pop() as FrameOf<'start'>;
  sh.push({ ...start, done: [...(start.done ?? []), { text, status }] });
}

function printTime(sh: Shell, us: number): void {
  const format = (t: number): string => {
    const seconds = ((t % MINUTE) / SECOND).toFixed(sh.isBash ? 3 : 2);
    return `${Math.floor(t / MINUTE)}m${sh.isBash ? '' : ' '}${seconds}s`;
  };
  sh.c.err(`${sh.isBash ? '\n' : ''}real\t${format(us)}\nuser\t${format(0)}\nsys\t${format(0)}\n`);
}

/** Does the next piece of work of a frame that was taken from the stack. */
export function continueFrame(sh: Shell, frame: Frame): void {
  const { state } = sh;
  switch (frame.kind) {
    case 'start':
      return startCommand(sh, frame);
    case 'list':
      if (frame.next + 1 < frame.items.length) sh.push({ ...frame, next: frame.next + 1 });
      return sh.start(frame.items[frame.next]!);
    case 'logical':
      return continueLogical(sh, frame);
    case 'if':
      return sh.start(state.status === 0 ? frame.command.body : frame.command.other);
    case 'while':
      return continueWhile(sh, frame);
    case 'for':
      return continueFor(sh, frame);
    case 'case':
      return continueCase(sh, frame);
    case 'children':
      return waitForChildren(sh, frame);
    case 'substitution':
      return waitForSubstitution(sh, frame);
    case 'builtin':
      return runBuiltin(sh, frame, true);
    case 'input':
      return readCommands(sh, frame);
    case 'time':
      return printTime(sh, sh.c.now - frame.since);
    case 'not':
      state.status = state.status === 0 ? 1 : 0;
      return;
    case 'trap':
      state.status = frame.status;
      return;
    case 'call':
      sh.leave(frame);
      return sh.finish(state.status);
    default:
      return sh.leave(frame);
  }
}
