import { goDuration } from '../../go/duration.ts';
import { durationError } from '../../go/flags.ts';
import { goQuote } from '../../go/goQuote.ts';
import { fullName } from './Corefile.ts';
import type { Directive, Words } from './serverBlocks.ts';
import { CorefileError, parsingError } from './serverBlocks.ts';

/** Where a Corefile is read. */
export interface CorefileSource {
  readonly path: string;
  /** The port of a server that names none. */
  readonly port: number;
  /** Returns the name servers in a resolv.conf; undefined when there is no such file. */
  nameServers(path: string): readonly string[] | undefined;
}

/** The reading of one directive. Its errors are thrown as `CorefileError`. */
export class PluginSetup {
  readonly directive: Directive;
  readonly source: CorefileSource;
  /** What has no effect here. */
  readonly unmodelled: string[] = [];
  readonly #zone: string;

  /** `zone` is that of the server. */
  constructor(directive: Directive, zone: string, source: CorefileSource) {
    this.directive = directive;
    this.source = source;
    this.#zone = zone;
  }

  /** Returns the named zones, or else that of the server. */
  zones(words: readonly string[]): readonly string[] {
    return words.length > 0 ? words.map(fullName) : [this.#zone];
  }

  /** Returns the arguments of the last option with a name. */
  option(name: string): readonly string[] | undefined {
    return this.directive.options.findLast((o) => o.name === name)?.args;
  }

  get fallthrough(): readonly string[] {
    const zones = this.option('fallthrough')?.map(fullName);
    return zones?.length === 0 ? ['.'] : (zones ?? []);
  }

  /**
   * Refuses unknown options, and notes those of `others`. Both lists are separated by spaces.
   * Some plugins report an unknown option as a wrong argument.
   */
  allow(modelled: string, others: string, isArgument = false): void {
    for (const option of this.directive.options) {
      const { name } = option;
      if (others.split(' ').includes(name)) this.skip(name);
      else if (modelled.split(' ').includes(name)) continue;
      else if (isArgument) this.wrongCount({ ...option, args: [] });
      else this.failAt(option, `unknown property '${name}'`);
    }
  }

  skip(what: string): void {
    this.unmodelled.push(`${this.directive.name} ${what}`.trimEnd());
  }

  fail(message: string, line = this.directive.line): never {
    const { name } = this.directive;
    throw new CorefileError(`plugin/${name}: ${message}`, line, name);
  }

  failAt({ line }: Words, message: string): never {
    return this.fail(parsingError(this.source.path, line, message), line);
  }

  wrongCount(words: Words = this.directive): never {
    const last = words.args.at(-1) ?? words.name;
    return this.failAt(words, `Wrong argument count or unexpected line ending after '${last}'`);
  }

  /** Returns the first argument of an option as a number. */
  integer(option: Words): number {
    const [text = this.wrongCount(option)] = option.args;
    if (/^[-+]?\d+$/.test(text)) return Number(text);
    return this.fail(`strconv.Atoi: parsing ${goQuote(text)}: invalid syntax`, option.line);
  }

  /** Returns a duration in µs. */
  duration(text: string): number {
    return goDuration(text) ?? this.fail(durationError(text)!);
  }
}
