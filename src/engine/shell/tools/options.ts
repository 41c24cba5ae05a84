import { NotModelled, ToolError } from '../ToolError.ts';

/** A parsed command line. Options are named by their first spelling in the specification. */
export interface Options {
  readonly operands: readonly string[];
  /** All options in the order given; flags have the value ''. */
  readonly given: readonly (readonly [name: string, value: string])[];
  has(name: string): boolean;
  /** Returns the last value of an option. */
  value(name: string): string | undefined;
  values(name: string): readonly string[];
  /** Returns the last value of an option as a number that is not negative. */
  number(name: string, fallback: number): number;
}

interface OptionSpec {
  readonly name: string;
  /** `=`: needs a value. `?`: may have an attached one. */
  readonly takes: string;
}

const specs = new Map<string, ReadonlyMap<string, OptionSpec>>();

function readSpec(text: string): ReadonlyMap<string, OptionSpec> {
  const cached = specs.get(text);
  if (cached) return cached;
  const spec = new Map<string, OptionSpec>();
  for (const [, names = '', takes = ''] of text.matchAll(/([\w#|.-]+)([=?]?)/g)) {
    const all = names.split('|');
    for (const n of all) spec.set(n.length === 1 ? `-${n}` : `--${n}`, { name: all[0]!, takes });
  }
  specs.set(text, spec);
  return spec;
}

/** Returns the only long option that begins with a spelling. */
function abbreviated(
  spec: ReadonlyMap<string, OptionSpec>,
  spelling: string,
): OptionSpec | undefined {
  const [first, ...more] = [...spec].filter(([long]) => long.startsWith(spelling));
  return more.length === 0 ? first?.[1] : undefined;
}

/**
 * Parses arguments like getopt_long. In the specification `'q|quiet n|lines= color?'`, `=` marks a
 * required value and `?` an optional one; a leading `+` ends options at the first operand.
 * Any other option throws `NotModelled`.
 */
export function parseOptions(args: readonly string[], specification: string): Options {
  const spec = readSpec(specification);
  const given: [string, string][] = [];
  const operands: string[] = [];
  let i = 0;
  const add = (spelling: string, attached: string | undefined): boolean => {
    const option = spec.get(spelling) ?? abbreviated(spec, spelling);
    if (!option) throw new NotModelled(`option ${spelling}`);
    const { name, takes } = option;
    const value = takes === '' ? '' : (attached ?? (takes === '=' ? args[++i] : ''));
    if (value === undefined) throw new ToolError(`option requires an argument -- '${name}'`);
    given.push([name, value]);
    return takes !== '';
  };
  for (let ended = false; i < args.length; i++) {
    const arg = args[i]!;
    if (ended || arg === '-' || !arg.startsWith('-')) {
      operands.push(arg);
      ended ||= specification.startsWith('+');
    } else if (arg === '--') ended = true;
    else if (arg.startsWith('--')) {
      const at = arg.indexOf('=');
      add(at < 0 ? arg : arg.slice(0, at), at < 0 ? undefined : arg.slice(at + 1));
    } else {
      for (let k = 1; k < arg.length; k++) {
        if (add(`-${arg[k]}`, arg.slice(k + 1) || undefined)) break;
      }
    }
  }
  const value = (name: string): string | undefined => given.findLast(([n]) => n === name)?.[1];
  return {
    operands,
    given,
    value,
    has: (name) => value(name) !== undefined,
    values: (name) => given.filter(([n]) => n === name).map(([, v]) => v),
    number: (name, fallback) => {
      const text = value(name);
      if (text === undefined) return fallback;
      if (!/^(\d+(\.\d*)?|\.\d+)$/.test(text)) throw new ToolError(`invalid number '${text}'`);
      return Number(text);
    },
  };
}
