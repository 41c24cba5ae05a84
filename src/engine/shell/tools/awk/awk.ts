import type { Tool, ToolContext } from '../../Tool.ts';
import { NotModelled, ToolError } from '../../ToolError.ts';
import type { Options } from '../options.ts';
import { parseOptions } from '../options.ts';
import type { SavedMemory } from './AwkMemory.ts';
import { AwkMemory } from './AwkMemory.ts';
import { AwkParser } from './AwkParser.ts';
import { AwkRun } from './AwkRun.ts';
import type { Effect, SavedStreams } from './AwkStreams.ts';
import { assignArgument, AwkStreams } from './AwkStreams.ts';
import type { CommandResult } from './Journal.ts';
import { Journal, PendingCommand } from './Journal.ts';

/** A program that waits for more of its standard input. */
interface Suspended {
  readonly memory: SavedMemory;
  readonly streams: SavedStreams;
  readonly ranges: readonly number[];
}

/** A run that is repeated when a command has ended. */
interface Interrupted {
  readonly journal: readonly unknown[];
  readonly captures: boolean;
  readonly commands: number;
}

interface AwkState {
  /** With `interrupted`, the last one is its command. */
  readonly effects: readonly Effect[];
  readonly child?: number;
  /** The exit code once the program has ended; undefined before its first complete run. */
  readonly program: Suspended | number | undefined;
  readonly interrupted?: Interrupted | undefined;
}

/** A `getline` that reads neither a command nor a file. */
const GETS_INPUT = /(?<!(?<!\|)\| *)getline(?![ \w]*< *(?!"-"|"\/dev\/stdin")\S)/;

/** Each command whose result is needed repeats the run. */
const COMMANDS_MAX = 300;

function setArguments(
  c: ToolContext,
  memory: AwkMemory,
  o: Options,
  operands: readonly string[],
): void {
  for (const [name, input] of Object.entries(c.env))
    memory.variable('ENVIRON').array.set(name, { input });
  for (const [i, input] of [c.name, ...operands].entries())
    memory.variable('ARGV').array.set(String(i), { input });
  memory.set('ARGC', operands.length + 1);
  for (const given of [...o.values('F').map((by) => `FS=${by}`), ...o.values('v')]) {
    if (!assignArgument(memory, given)) throw new ToolError(`improper assignment: -v ${given}`, 2);
  }
}

/** Runs the program on the input that there is. */
function runProgram(
  c: ToolContext,
  before: Suspended | undefined,
  memory: AwkMemory,
  streams: AwkStreams,
): Suspended | number {
  const { journal } = streams;
  const o = parseOptions(c.args, '+F|field-separator= v|assign= f|file=');
  const source = o.has('f')
    ? o
        .values('f')
        .map((f) => journal.once(() => c.files.read(f)))
        .join('\n')
    : o.operands[0];
  if (source === undefined)
    throw new ToolError("usage: awk [-F fs] [-v var=value] ['program' | -f file] [file ...]", 2);
  const operands = o.operands.slice(o.has('f') ? 0 : 1);
  const program = new AwkParser(source).program();
  const hasRules = program.rules.length + program.end.length > 0;
  const getsInput = GETS_INPUT.test(source);
  if (operands.length > 0 || getsInput) {
    streams.operands.push(...operands, ...(operands.every((x) => /^\w+=/.test(x)) ? ['-'] : []));
    if ((hasRules || getsInput) && streams.operands.some((x) => x === '-' || x === '/dev/stdin'))
      streams.stdin = journal.once(() => c.readAll());
  } else if (hasRules) streams.feed(journal.once(() => c.read()));
  if (!before) setArguments(c, memory, o, operands);
  const run = new AwkRun(c, program, memory, streams);
  const ranges = new Set(before?.ranges);
  let jump = before ? undefined : run.actions(program.begin);
  while (jump !== 'exit') {
    const record = hasRules ? streams.nextRecord() : undefined;
    if (record === undefined) break;
    memory.setField(0, record);
    jump = run.rules(program.rules, ranges);
  }
  if (streams.isOpen && jump !== 'exit')
    return { memory: memory.save(), streams: streams.save(), ranges: [...ranges] };
  run.actions(program.end);
  streams.closePipes();
  return run.exitCode;
}

function advance(c: ToolContext<AwkState>, entries: readonly unknown[]): AwkState {
  const before = c.state?.program as Suspended | undefined;
  const memory = new AwkMemory(before?.memory);
  const streams = new AwkStreams(c, memory, before?.streams, new Journal(entries));
  try {
    return { effects: streams.effects, program: runProgram(c, before, memory, streams) };
  } catch (error) {
    if (!(error instanceof PendingCommand)) throw error;
    const { command, captures } = error;
    const commands = (c.state?.interrupted?.commands ?? 0) + 1;
    if (commands > COMMANDS_MAX)
      throw new NotModelled(`the results of more than ${COMMANDS_MAX} commands`);
    const interrupted = { journal: streams.journal.entries, captures, commands };
    return { effects: [...streams.effects, { command, stdin: '' }], program: before, interrupted };
  }
}

/** Returns the state after the child's end; undefined while it runs. */
function afterChild(c: ToolContext<AwkState>, old: AwkState): AwkState | undefined {
  const awaited = old.effects.length === 0 ? old.interrupted : undefined;
  const output = awaited?.captures ? c.readAll() : '';
  const code = c.reap(old.child!);
  if (code === undefined && !awaited?.captures) return undefined;
  c.openInput('-');
  return awaited
    ? advance(c, [...awaited.journal, { output, code: code ?? 0 } satisfies CommandResult])
    : old;
}

/** POSIX awk. `rand` follows the cluster's seed, not `srand`. */
export const awk: Tool<AwkState> = (c) => {
  const next = c.state?.child === undefined ? advance(c, []) : afterChild(c, c.state);
  if (!next) return { child: true };
  const { effects, program, interrupted } = next;
  for (const [i, effect] of effects.entries()) {
    if (typeof effect === 'string') c.out(effect);
    else {
      const captures = i === effects.length - 1 && interrupted?.captures === true;
      const child = c.spawn(['sh', '-c', effect.command], { stdin: effect.stdin, captures });
      c.state = { program, interrupted, child, effects: effects.slice(i + 1) };
      return captures ? { input: 'all' } : { child: true };
    }
  }
  c.state = { program, effects: [] };
  return typeof program === 'number' ? program : { input: 'some' };
};
