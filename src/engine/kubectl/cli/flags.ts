import { ExitError, KubectlError } from '../errors.ts';
import { goDuration } from '../../go/duration.ts';
import { isUnmodelledFlag } from './unmodelledFlags.ts';
import type { FlagSet } from '../../go/flags.ts';
import { goBool, parseFlags as parseGoFlags } from '../../go/flags.ts';

/** A flag's definition. `list` splits at commas, `array` does not. */
export interface FlagSpec {
  readonly type: 'bool' | 'string' | 'int' | 'duration' | 'list' | 'array';
  /** The width of an `int`; 64 when absent. */
  readonly bits?: 32;
  readonly short?: string;
  /** Value of the flag without `=value`; only then may the value be left out. */
  readonly bare?: string;
  readonly initial?: string;
  /** Is left out of help and completion. */
  readonly hidden?: boolean;
}

/** Flags by long name. */
export type FlagTable = Readonly<Record<string, FlagSpec>>;

/** The parsed flags of a command line. Models: github.com/spf13/pflag */
export class Flags {
  readonly #table: FlagTable;
  readonly #given = new Map<string, string[]>();

  constructor(table: FlagTable) {
    this.#table = table;
  }

  set(name: string, value: string): void {
    const spec = this.#table[name]!;
    const values = this.#given.get(name) ?? [];
    if (spec.type === 'list') values.push(...(value === '' ? [] : value.split(',')));
    else if (spec.type === 'array') values.push(value);
    else values.splice(0, values.length, value);
    this.#given.set(name, values);
  }

  /** Returns whether the flag was given. */
  has(name: string): boolean {
    return this.#given.has(name);
  }

  /** Returns the given flags in their long form. */
  words(): readonly string[] {
    return [...this.#given].map(([name, values]) => `--${name}=${values.join(',')}`);
  }

  text(name: string): string {
    return this.#given.get(name)?.at(-1) ?? this.#table[name]?.initial ?? '';
  }

  list(name: string): readonly string[] {
    const { initial } = this.#table[name] ?? {};
    return this.#given.get(name) ?? (initial === undefined ? [] : initial.split(','));
  }

  bool(name: string): boolean {
    return this.text(name) === 'true';
  }

  int(name: string): number {
    return Number(this.text(name) || '0');
  }

  /** Returns a duration flag in µs. */
  duration(name: string): number {
    return goDuration(this.text(name)) ?? 0;
  }
}

/** A parsed command line. */
export interface ParsedLine {
  readonly flags: Flags;
  readonly args: readonly string[];
  /** How many of the arguments come before `--`; all of them without it. */
  readonly beforeDash: number;
}

/** Flags that every verb takes. */
export const GLOBAL_FLAGS: FlagTable = {
  namespace: { type: 'string', short: 'n' },
  context: { type: 'string' },
  cluster: { type: 'string' },
  user: { type: 'string' },
  kubeconfig: { type: 'string' },
  as: { type: 'string' },
  'as-group': { type: 'array' },
  'as-uid': { type: 'string' },
  server: { type: 'string', short: 's' },
  token: { type: 'string' },
  'request-timeout': { type: 'string', initial: '0' },
  v: { type: 'string', short: 'v', hidden: true },
  'warnings-as-errors': { type: 'bool' },
  'insecure-skip-tls-verify': { type: 'bool', hidden: true },
  'client-certificate': { type: 'string' },
  'client-key': { type: 'string' },
  'certificate-authority': { type: 'string', hidden: true },
  'disable-compression': { type: 'bool', hidden: true },
  'match-server-version': { type: 'bool', hidden: true },
  'cache-dir': { type: 'string', hidden: true },
};

/**
 * Parses a verb's arguments. `verb` is its full name, for messages; `common` holds the flags of all
 * verbs.
 */
export function parseFlags(
  words: readonly string[],
  own: FlagTable,
  verb: string,
  common = GLOBAL_FLAGS,
): ParsedLine {
  const table = { ...common, ...own };
  const parsed = parseGoFlags(words, flagSetOf(table));
  if ('error' in parsed) {
    const { error, name } = parsed;
    if (error.startsWith('unknown flag') && isUnmodelledFlag(verb, name))
      throw new KubectlError(`not modelled: kubectl ${verb} --${name}`);
    throw new ExitError(1, `error: ${error}\nSee 'kubectl ${verb} --help' for usage.\n`);
  }
  const flags = new Flags(table);
  for (const { name, value } of parsed.flags)
    flags.set(name, table[name]!.type === 'bool' ? String(goBool(value)) : value);
  return { flags, args: parsed.operands, beforeDash: parsed.beforeDash };
}

function flagSetOf(table: FlagTable): FlagSet {
  const letters = Object.entries(table).flatMap(([name, { short }]) =>
    short ? [[short, name]] : [],
  );
  return {
    typeOf(name) {
      const type = Object.hasOwn(table, name) ? table[name]!.type : undefined;
      return type === 'array' ? 'string' : type;
    },
    // Of two flags with the same letter the first has it.
    shorthands: Object.fromEntries(letters.reverse()),
    bareValue: (name) => table[name]?.bare,
    check: (name, value) => rangeError(table[name]!, value),
  };
}

function rangeError({ type, bits }: FlagSpec, value: string): string | undefined {
  if (type !== 'int' || !/^[-+]?\d+$/.test(value)) return undefined;
  if (BigInt.asIntN(bits ?? 64, BigInt(value)) === BigInt(value)) return undefined;
  return `strconv.ParseInt: parsing "${value}": value out of range`;
}
