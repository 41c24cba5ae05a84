import type { Tool, ToolContext } from '../../Tool.ts';
import { ToolError } from '../../ToolError.ts';
import type { Options } from '../options.ts';
import { parseOptions } from '../options.ts';
import type { SavedMemory } from './AwkMemory.ts';
import { AwkMemory } from './AwkMemory.ts';
import { AwkParser } from './AwkParser.ts';
import { AwkRun } from './AwkRun.ts';
import type { Effect, SavedStreams } from './AwkStreams.ts';
import { assignArgument, AwkStreams } from './AwkStreams.ts';

/** A program that waits for more of its standard input. */
interface Suspended {
  readonly memory: SavedMemory;
  readonly streams: SavedStreams;
  readonly ranges: readonly number[];
}

interface AwkState {
  readonly effects: readonly Effect[];
  readonly child?: number;
  /** The exit code once the program has ended. */
  readonly program: Suspended | number;
}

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
function advance(c: ToolContext, before: Suspended | undefined): AwkState {
  const o = parseOptions(c.args, '+F|field-separator= v|assign= f|file=');
  const source = o.has('f')
    ? o
        .values('f')
        .map((f) => c.files.read(f))
        .join('\n')
    : o.operands[0];
  if (source === undefined)
    throw new ToolError("usage: awk [-F fs] [-v var=value] ['program' | -f file] [file ...]", 2);
  const operands = o.operands.slice(o.has('f') ? 0 : 1);
  const program = new AwkParser(source).program();
  const memory = new AwkMemory(before?.memory);
  const streams = new AwkStreams(c, memory, before?.streams);
  const hasRules = program.rules.length + program.end.length > 0;
  if (operands.length > 0 || source.includes('getline')) {
    streams.operands.push(...operands, ...(operands.every((x) => /^\w+=/.test(x)) ? ['-'] : []));
    const readsInput = hasRules || /getline(?![ \w]*< *(?!"-"|"\/dev\/stdin")\S)/.test(source);
    if (readsInput && streams.operands.some((x) => x === '-' || x === '/dev/stdin'))
      streams.stdin = c.readAll();
  } else if (hasRules) streams.feed(c.read());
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
  const { effects } = streams;
  if (streams.isOpen && jump !== 'exit') {
    return {
      effects,
      program: { memory: memory.save(), streams: streams.save(), ranges: [...ranges] },
    };
  }
  run.actions(program.end);
  streams.closePipes();
  return { effects, program: run.exitCode };
}

/** POSIX awk. `rand` follows the cluster's seed, not `srand`. */
export const awk: Tool<AwkState> = (c) => {
  const old = c.state;
  if (old?.child !== undefined && c.reap(old.child) === undefined) return { child: true };
  const { effects, program } =
    old?.child === undefined ? advance(c, old?.program as Suspended | undefined) : old;
  for (const [i, effect] of effects.entries()) {
    if (typeof effect === 'string') c.out(effect);
    else {
      const child = c.spawn(['sh', '-c', effect.command], { stdin: effect.stdin });
      c.state = { program, child, effects: effects.slice(i + 1) };
      return { child: true };
    }
  }
  c.state = { program, effects: [] };
  return typeof program === 'number' ? program : { input: 'some' };
};
