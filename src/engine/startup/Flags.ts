import { goDuration } from '../go/duration.ts';
import type { FlagError, GivenFlag } from '../go/flags.ts';
import { goBool, parseFlags } from '../go/flags.ts';
import { goQuote } from '../go/goQuote.ts';
import type { OwnContainer } from './OwnContainer.ts';
import { ProgramExit } from './ProgramExit.ts';
import type { CauseKind, FailureCause } from './ProgramFailure.ts';
import type { Setting, SettingTable } from './SettingTable.ts';
import { isUnmodelled, settingsOf } from './SettingTable.ts';

function exitAt({ error, name, word, value }: FlagError, table: SettingTable): ProgramExit {
  const log = table.isStandard ? error : `Error: ${error}`;
  const cause: FailureCause =
    value === undefined
      ? { kind: 'flag', log, setting: word.split('=', 1)[0]! }
      : { kind: 'value', log, setting: `--${name}`, value };
  return new ProgramExit(cause, table.isStandard ? 2 : 1);
}

/** The command line of a program, read by its table. */
export class Flags {
  readonly operands: readonly string[];
  readonly #given: readonly GivenFlag[];
  readonly #settings: ReadonlyMap<string, Setting>;

  /** `args` are the words after the binary. Throws `ProgramExit` with the parser's line. */
  constructor(table: SettingTable, args: readonly string[]) {
    const settings = settingsOf(table);
    // The programs of Kubernetes accept _ for -.
    const normal = (name: string) => (table.isStandard ? name : name.replaceAll('_', '-'));
    const parsed = parseFlags(args, { ...table, typeOf: (n) => settings.get(normal(n))?.type });
    if ('error' in parsed) throw exitAt(parsed, table);
    this.#settings = settings;
    this.#given = parsed.flags.map(({ name, value }) => ({ name: normal(name), value }));
    this.operands = parsed.operands;
  }

  has(name: string): boolean {
    return this.#given.some((f) => f.name === name);
  }

  /** Returns the last value of a flag, all values of a list, or else the default. */
  text(name: string): string {
    const { type, usual = '' } = this.#settings.get(name)!;
    const values = this.#given.filter((f) => f.name === name).map((f) => f.value);
    return values.length === 0 ? usual : type === 'list' ? values.join() : values.at(-1)!;
  }

  list(name: string): readonly string[] {
    const text = this.text(name);
    return text === '' ? [] : text.split(',');
  }

  isOn(name: string): boolean {
    return goBool(this.text(name)) === true;
  }

  number(name: string): number {
    return Number(this.text(name));
  }

  /** Returns a duration in µs. */
  us(name: string): number {
    return goDuration(this.text(name)) ?? 0;
  }

  /** Returns the given flags that have no effect here, as `--name=value`. */
  unmodelled(): readonly string[] {
    return [...new Set(this.#given.map((f) => f.name))]
      .filter((name) => isUnmodelled(this.#settings.get(name)!, this.text(name)))
      .map((name) => `--${name}=${this.text(name)}`);
  }

  /** Returns a cause that lies in a flag. */
  cause(name: string, kind: CauseKind, log: string): FailureCause {
    return { kind, log, setting: `--${name}`, value: this.text(name) };
  }
}

/** Reads the command line of a container that takes no operands, and reports its unmodelled flags. Throws `ProgramExit`. */
export function containerFlags(table: SettingTable, container: OwnContainer): Flags {
  const [binary = '', ...args] = container.argv;
  const flags = new Flags(table, args);
  const [stray] = flags.operands.filter((word) => word !== '');
  if (stray !== undefined && !table.isStandard) {
    const [program, got] = [binary.replace(/.*\//, ''), flags.operands.map((w) => goQuote(w))];
    const log = `Error: "${program}" does not take any arguments, got [${got.join(' ')}]`;
    throw new ProgramExit({ kind: 'flag', log, setting: stray });
  }
  const unmodelled = flags.unmodelled();
  if (unmodelled.length > 0) container.notModelled(unmodelled.join(', '));
  return flags;
}
