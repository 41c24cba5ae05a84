import { goDuration } from './duration.ts';
import { goQuote } from './goQuote.ts';

/** A `list` is separated by commas, and grows when its flag is repeated. */
export type FlagType = 'string' | 'bool' | 'int' | 'float' | 'duration' | 'list';

/** The flags of a Go program. */
export interface FlagSet {
  /** Returns undefined for a name that the program does not have. */
  typeOf(name: string): FlagType | undefined;
  /** Names by letter. */
  readonly shorthands?: Readonly<Record<string, string>> | undefined;
  /** Returns the value of a flag without `=value`, if it may be left out. A bool has `true` anyway. */
  readonly bareValue?: ((name: string) => string | undefined) | undefined;
  /** Returns the error of a flag that has a parser of its own. */
  readonly check?: ((name: string, value: string) => string | undefined) | undefined;
  /** It uses Go's package `flag`, where one dash is as good as two, in place of pflag. */
  readonly isStandard?: boolean | undefined;
}

/** A flag of a command line. */
export interface GivenFlag {
  readonly name: string;
  readonly value: string;
}

/** The flag at which parsing has ended. `value` is set when it is the value that is wrong. */
export interface FlagError {
  readonly error: string;
  readonly name: string;
  readonly word: string;
  readonly value?: string;
}

/** Models: strconv.ParseBool */
export function goBool(text: string): boolean | undefined {
  if (/^(?:[1tT]|TRUE|[tT]rue)$/.test(text)) return true;
  return /^(?:[0fF]|FALSE|[fF]alse)$/.test(text) ? false : undefined;
}

/** Returns the error of time.ParseDuration, if there is one. */
export function durationError(text: string): string | undefined {
  if (goDuration(text) !== undefined) return undefined;
  const rest = text.replace(/^[+-]?(?:[\d.]+(?:ns|us|µs|ms|s|m|h)(?![^\d.]))*/, '');
  const unit = /^\.?\d[\d.]*([^\d.]*)/.exec(rest)?.[1];
  if (unit === undefined) return `time: invalid duration ${goQuote(text)}`;
  return `time: ${unit ? `unknown unit ${goQuote(unit)}` : 'missing unit'} in duration ${goQuote(text)}`;
}

function valueError(type: FlagType, text: string): string | undefined {
  const syntax = (parser: string, isValid: boolean) =>
    isValid ? undefined : `strconv.Parse${parser}: parsing ${goQuote(text)}: invalid syntax`;
  if (type === 'bool') return syntax('Bool', goBool(text) !== undefined);
  if (type === 'int') return syntax('Int', /^(?:[-+]?\d+|0x[\da-f]+)$/i.test(text));
  if (type === 'float') return syntax('Float', text.trim() === text && !isNaN(Number(text || NaN)));
  return type === 'duration' ? durationError(text) : undefined;
}

/** A word that names a flag, with the parser's messages about it. */
interface Spelling {
  readonly name: string;
  readonly attached: string | undefined;
  readonly unknown: string;
  /** The flag in the message about a missing value. */
  readonly shown: string;
}

function bareValueOf(name: string, set: FlagSet): string | undefined {
  return set.bareValue?.(name) ?? (set.typeOf(name) === 'bool' ? 'true' : undefined);
}

/** Returns the flags of a word such as `-it` or `-ojson`. A letter that needs a value takes the rest. */
function shorthandsOf(word: string, set: FlagSet): readonly Spelling[] {
  const spellings: Spelling[] = [];
  for (let i = 1; i < word.length; i++) {
    const [letter, after] = [word[i]!, word.slice(i + 1)];
    const name = set.shorthands?.[letter] ?? letter.toUpperCase();
    const shown = `'${letter}' in -${letter}${after}`;
    const isLast = after.startsWith('=') || bareValueOf(name, set) === undefined;
    const attached = isLast && after !== '' ? after.replace(/^=/, '') : undefined;
    spellings.push({ name, attached, unknown: `unknown shorthand flag: ${shown}`, shown });
    if (isLast) break;
  }
  return spellings;
}

/** Returns the flags that a word names; none when its syntax is bad. */
function spellingsOf(word: string, set: FlagSet): readonly Spelling[] {
  if (!set.isStandard && !word.startsWith('--')) return shorthandsOf(word, set);
  const [, name, attached] = /^--?([^-=][^=]*)(?:=(.*))?$/s.exec(word) ?? [];
  if (name === undefined) return [];
  const [unknown, shown] = set.isStandard
    ? ['flag provided but not defined', `-${name}`]
    : ['unknown flag', `--${name}`];
  return [{ name, attached, unknown: `${unknown}: ${shown}`, shown }];
}

function invalidValue({ name, value }: GivenFlag, set: FlagSet): string | undefined {
  const type = set.typeOf(name)!;
  const own = set.check?.(name, value);
  const why = own ?? valueError(type, value);
  if (why === undefined) return undefined;
  if (set.isStandard) {
    const [kind, flag] = type === 'bool' ? ['boolean value', ''] : ['value', 'flag '];
    return `invalid ${kind} ${goQuote(value)} for ${flag}-${name}: ${own ?? 'parse error'}`;
  }
  const short = Object.keys(set.shorthands ?? {}).find((key) => set.shorthands![key] === name);
  return `invalid argument ${goQuote(value)} for "${short ? `-${short}, ` : ''}--${name}" flag: ${why}`;
}

/** A command line without errors. */
export interface ParsedArguments {
  readonly flags: readonly GivenFlag[];
  readonly operands: readonly string[];
  /** How many of the operands come before `--`; all of them without it. */
  readonly beforeDash: number;
}

/** Parses the arguments of a Go program. Models: spf13/pflag FlagSet.Parse, flag.FlagSet.Parse */
export function parseFlags(args: readonly string[], set: FlagSet): ParsedArguments | FlagError {
  const flags: GivenFlag[] = [];
  const operands: string[] = [];
  const rest = [...args];
  for (let word = rest.shift(); word !== undefined && word !== '--'; word = rest.shift()) {
    if (!/^-./s.test(word)) {
      operands.push(word);
      if (set.isStandard) operands.push(...rest.splice(0));
      continue;
    }
    const spellings = spellingsOf(word, set);
    if (spellings.length === 0) return { error: `bad flag syntax: ${word}`, name: '', word };
    for (const { name, attached, unknown, shown } of spellings) {
      if (!set.typeOf(name)) return { error: unknown, name, word };
      const value = attached ?? bareValueOf(name, set) ?? rest.shift();
      if (value === undefined) return { error: `flag needs an argument: ${shown}`, name, word };
      const error = invalidValue({ name, value }, set);
      if (error !== undefined) return { error, name, word, value };
      flags.push({ name, value });
    }
  }
  return { flags, operands: [...operands, ...rest], beforeDash: operands.length };
}
