import { goDuration } from '../../go/duration.ts';
import type { FlagType, GivenFlag } from '../../go/flags.ts';
import { goBool, parseFlags } from '../../go/flags.ts';
import { NotModelled } from '../../shell/ToolError.ts';

/** A flag's default gives its type; `{ us }` is a duration. */
type Value = string | number | boolean | { readonly us: number };

/** Flags by name. */
export type GoFlags = Readonly<Record<string, Value>>;

/** The flags that every command of agnhost has. */
const COMMON = /^(?:-[hv]|--(?:help|v|vmodule|log-flush-frequency)(?:=|$))/;

const TYPES: Readonly<Record<string, FlagType>> = {
  string: 'string',
  number: 'int',
  boolean: 'bool',
  object: 'duration',
};

function converted(text: string, usual: Value): Value {
  if (typeof usual === 'object') return { us: goDuration(text)! };
  if (typeof usual === 'number') return Number(text);
  return typeof usual === 'boolean' ? goBool(text)! : text;
}

/** Returns the type of a flag by its default. */
export function flagType(defaults: GoFlags, name: string): FlagType | undefined {
  return Object.hasOwn(defaults, name) ? TYPES[typeof defaults[name]] : undefined;
}

/** Returns the given flags, each as a value of its default's type. */
export function flagValues(defaults: GoFlags, given: readonly GivenFlag[]): GoFlags {
  return Object.fromEntries(
    given.map(({ name, value }) => [name, converted(value, defaults[name]!)]),
  );
}

/**
 * Parses the arguments of a Go command that takes only flags. `shorthands` maps letters to names.
 * Returns the values, or the line with which the command fails. Models: cobra
 */
export function parseGoFlags<D extends GoFlags>(
  args: readonly string[],
  defaults: D,
  shorthands: Readonly<Record<string, string>> = {},
): D | string {
  const typeOf = (name: string) => flagType(defaults, name);
  const parsed = parseFlags(args, { typeOf, shorthands });
  if ('error' in parsed) {
    const { name, word, error } = parsed;
    if (!typeOf(name) && COMMON.test(word)) throw new NotModelled(`option ${word}`);
    return `Error: ${error}`;
  }
  const { flags, operands } = parsed;
  if (operands.length > 0) return `Error: accepts at most 0 arg(s), received ${operands.length}`;
  return { ...defaults, ...flagValues(defaults, flags) };
}
