import { singleQuoted } from '../text/quoting.ts';
import type { Tool } from '../Tool.ts';
import { NotModelled, ToolError } from '../ToolError.ts';
import { printLines } from './input.ts';
import { parseOptions } from './options.ts';

/** The command line that is being sorted into options and operands. */
class Scan {
  /** Options with their values, as they are printed. */
  readonly words: string[] = [];
  readonly errors: string[] = [];
  readonly #rest: string[];
  readonly #quote: (text: string) => string;

  constructor(args: readonly string[], quote: (text: string) => string) {
    this.#rest = args.toReversed();
    this.#quote = quote;
  }

  /** Reads all options and returns the operands. A leading `+` in `short` ends the options at the first operand. */
  read(short: string, long: readonly string[]): readonly string[] {
    const operands: string[] = [];
    for (let arg; (arg = this.#rest.pop()) !== undefined && arg !== '--';) {
      if (arg.startsWith('--')) this.#long(arg.slice(2), long);
      else if (/^-./.test(arg)) this.#short(arg, short);
      else {
        operands.push(arg);
        if (short.startsWith('+')) break;
      }
    }
    return [...operands, ...this.#rest.toReversed()].map(this.#quote);
  }

  #long(text: string, specs: readonly string[]): void {
    const [given = '', attached] = text.split(/=(.*)/s);
    const all = specs
      .map((spec) => spec.split(/(:*)$/))
      .filter(([name]) => name!.startsWith(given));
    const exact = all.find(([name]) => name === given);
    const [name, colons = ''] = exact ?? all[0] ?? [];
    if (name === undefined) this.errors.push(`unrecognized option '--${text}'`);
    else if (!exact && all.length > 1) {
      const names = all.map(([other]) => `'--${other}'`).join(' ');
      this.errors.push(`option '--${text}' is ambiguous; possibilities: ${names}`);
    } else if (colons === '' && attached !== undefined)
      this.errors.push(`option '--${name}' doesn't allow an argument`);
    else if (!this.#add(`--${name}`, colons, attached))
      this.errors.push(`option '--${name}' requires an argument`);
  }

  #short(group: string, spec: string): void {
    for (let i = 1; i < group.length; i++) {
      const letter = group[i]!;
      const at = letter === ':' ? -1 : spec.indexOf(letter);
      const colons = /^:*/.exec(spec.slice(at + 1))![0];
      if (at < 0) this.errors.push(`invalid option -- '${letter}'`);
      else if (!this.#add(`-${letter}`, colons, group.slice(i + 1) || undefined))
        this.errors.push(`option requires an argument -- '${letter}'`);
      else if (colons !== '') return;
    }
  }

  /** Returns false when a required value is missing. Two colons mark an optional one. */
  #add(option: string, colons: string, attached: string | undefined): boolean {
    const value = attached ?? (colons === ':' ? this.#rest.pop() : '');
    if (value === undefined) return false;
    this.words.push(option, ...(colons === '' ? [] : [this.#quote(value)]));
    return true;
  }
}

/** util-linux's `getopt`. */
export const getopt: Tool = (c) => {
  const o = parseOptions(
    c.args,
    '+o|options= l|long|longoptions= n|name= q|quiet u|unquoted T|test',
  );
  if (o.has('T')) return 4;
  const operands = [...o.operands];
  const short = o.value('o') ?? operands.shift();
  if (short === undefined) throw new ToolError('missing optstring argument', 2);
  if (short.startsWith('-')) throw new NotModelled('an option string that begins with -');
  const isOldForm = !c.args[0]!.startsWith('-');
  c.spend(c.args.join().length);
  const scan = new Scan(operands, isOldForm || o.has('u') ? (text) => text : singleQuoted);
  const rest = scan.read(
    short,
    o.values('l').flatMap((list) => list.match(/[^,\s]+/g) ?? []),
  );
  if (!o.has('q') && !/^\+?:/.test(short))
    for (const error of scan.errors) c.err(`${o.value('n') ?? c.name}: ${error}\n`);
  printLines(c, [['', ...scan.words, '--', ...rest].join(' ')]);
  return scan.errors.length > 0 ? 1 : 0;
};
