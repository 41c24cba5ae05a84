import { checkLength } from '../../limits.ts';
import { byteLength, sliceBytes } from '../../../go/bytes.ts';
import type { Tool, ToolContext } from '../../Tool.ts';
import { ToolError } from '../../ToolError.ts';
import { RANDOM_BYTES_MAX } from '../files/dd.ts';
import { attempt, orStandardInput, readOperand, runFilter } from '../input.ts';
import type { Options } from '../options.ts';
import { parseOptions } from '../options.ts';
import { parseSize } from '../units.ts';

const COMMON = 'n|lines= c|bytes= q|quiet|silent v|verbose';

/** `tail /dev/zero` keeps one line without end in memory. */
const ALL_MEMORY = 1024 * 1024 * 1024 * 1024;

/** Rewrites `-5` and `-100f` to options. */
function modernArguments(args: readonly string[]): readonly string[] {
  return args.flatMap((arg, i) => {
    const m = /^-\w*[nc]$/.test(args[i - 1] ?? '') ? null : /^(?:-(\d+)|(\+\d+))([fF]?)$/.exec(arg);
    return m ? [`-${m[3]}n`, m[1] ?? m[2]!] : arg;
  });
}

function amountOf(o: Options): readonly [sign: string, count: number] {
  const [, sign = '', digits = ''] = /^([-+]?)([^]*)/.exec(o.value('c') ?? o.value('n') ?? '10')!;
  return [sign, parseSize(digits)];
}

const lines = (text: string): readonly string[] => text.match(/[^\n]+\n?|\n/g) ?? [];

/** Returns the length of a text in lines, or in bytes with `-c`. */
const lengthOf = (o: Options, text: string): number =>
  o.has('c') ? byteLength(text) : lines(text).length;

function part(o: Options, text: string, start: number, end?: number): string {
  return o.has('c') ? sliceBytes(text, start, end) : lines(text).slice(start, end).join('');
}

const lastPart = (o: Options, text: string, count: number): string =>
  part(o, text, Math.max(0, lengthOf(o, text) - count));

function printHeader(c: ToolContext, o: Options, s: { shown: string }, name: string): void {
  if (o.has('v') || (o.operands.length > 1 && !o.has('q'))) {
    c.out(`${s.shown === '' ? '' : '\n'}==> ${name === '-' ? 'standard input' : name} <==\n`);
  }
  s.shown = name;
}

const cannotOpen = (c: ToolContext, name: string): string =>
  `cannot open '${name}'${c.busybox ? '' : ' for reading'}`;

/** `head`. */
export const head: Tool = (c) => {
  const o = parseOptions(modernArguments(c.args), COMMON);
  const [sign, count] = amountOf(o);
  const device = o.has('c') ? o.operands.join() : '';
  if (device === '/dev/zero' || (/^\/dev\/u?random$/.test(device) && count > RANDOM_BYTES_MAX)) {
    c.outZeros(count);
    return 0;
  }
  return runFilter(c, {
    names: o.operands,
    initial: { left: 0, held: '', shown: '' },
    byLine: !o.has('c'),
    failure: (name) => (c.busybox ? name : cannotOpen(c, name)),
    begin: (s, name) => printHeader(c, o, Object.assign(s, { left: count, held: '' }), name),
    text: (s, more) => {
      const text = s.held + more;
      const length = lengthOf(o, text);
      const wanted = sign === '-' ? Math.max(0, length - count) : s.left;
      c.out(part(o, text, 0, wanted));
      if (sign === '-') s.held = part(o, text, wanted);
      return sign !== '-' && (s.left -= length) <= 0;
    },
  });
};

/** `offsets`: characters of each file that are printed; -1 while it is missing. */
interface Following {
  readonly offsets: readonly number[];
  shown: string;
}

function follow(c: ToolContext, o: Options, old: Following): Following {
  const s = { ...old };
  const offsets = o.operands.map((name, i) => {
    const offset = old.offsets[i]!;
    if (offset < 0 && !o.has('F')) return offset;
    const text = c.files.find(name)?.text;
    if (text === undefined) return -1;
    if (offset < 0) {
      const busybox = `${name} has appeared; following end of new file`;
      c.err(`tail: ${c.busybox ? busybox : `'${name}' has appeared;  following new file`}\n`);
    } else if (text.length < offset && !c.busybox) c.err(`tail: ${name}: file truncated\n`);
    const added = text.slice(text.length < offset ? 0 : Math.max(0, offset));
    if (added !== '' && s.shown !== name) printHeader(c, o, s, name);
    c.out(added);
    return text.length;
  });
  return { offsets, shown: s.shown };
}

/** `tail`. */
export const tail: Tool<Following> = (c) => {
  const o = parseOptions(modernArguments(c.args), `${COMMON} f|follow F|retry s|sleep-interval=`);
  const [sign, count] = amountOf(o);
  if (o.operands[0] === '/dev/zero') return { cores: 1, memoryBytes: ALL_MEMORY };
  if (sign === '+' && o.operands.length === 0) {
    const text = (s: { skip: number }, more: string): void => {
      c.out(part(o, more, Math.max(0, s.skip)));
      s.skip -= lengthOf(o, more);
    };
    return runFilter(c, { names: [], initial: { skip: count - 1 }, byLine: !o.has('c'), text });
  }
  if (o.operands.length === 0 && !o.has('v')) {
    return runFilter(c, {
      names: [],
      initial: { held: '' },
      text: (s, more) => checkLength((s.held = lastPart(o, s.held + more, count)).length),
      end: (s) => c.out(s.held),
    });
  }
  if (c.state) c.state = follow(c, o, c.state);
  else {
    const names = orStandardInput(o.operands);
    const texts = new Map<string, string>();
    for (const n of names) attempt(c, cannotOpen(c, n), () => texts.set(n, readOperand(c, n)));
    const s = { offsets: names.map((name) => texts.get(name)?.length ?? -1), shown: '' };
    if (texts.size === 0 && !o.has('F') && (c.busybox || o.has('f'))) {
      throw new ToolError(c.busybox ? 'no files' : 'no files remaining');
    }
    for (const name of names.filter((n) => texts.has(n))) {
      const text = texts.get(name)!;
      printHeader(c, o, s, name);
      c.out(sign === '+' ? part(o, text, Math.max(0, count - 1)) : lastPart(o, text, count));
    }
    if (!(o.has('f') || o.has('F')) || names[0] === '-') return s.offsets.includes(-1) ? 1 : 0;

    c.state = s;
  }
  return o.operands.join() === '/dev/null' ? {} : { files: true };
};
