import { byteLength } from '../bytes.ts';
import { goQuote } from '../goQuote.ts';
import { Execution, Failure } from './Execution.ts';
import type { Part } from './parseTemplate.ts';
import { isBlank, parseTemplate, TemplateMistake } from './parseTemplate.ts';
import { KUBECTL_FUNCTIONS } from './templateFunctions.ts';
import type { Execute } from './TemplateSet.ts';
import { TemplateSet } from './TemplateSet.ts';
import { withIntegers } from './templateValues.ts';

/** An error in Go's words. Its `cause` is the error of a function that the template called. */
export class TemplateError extends Error {
  /** `FILE:LINE`, and `:COLUMN` for an execution. */
  readonly location: string;
  /** `executing "NAME" at <PART>:`; '' for an error of syntax. */
  readonly executing: string;
  readonly reason: string;

  constructor(location: string, executing: string, { message, cause }: Error) {
    super(`template: ${location}: ${executing && `${executing} `}${message}`, { cause });
    this.location = location;
    this.executing = executing;
    this.reason = message;
  }
}

/** A template of `-o go-template`, of `docker --format` or of a chart. Models: text/template */
export class GoTemplate {
  /** Executes the template on values with the types of `templateValues.ts`. Throws on failure. */
  readonly execute: Execute;
  readonly #source: string;
  readonly #name: string;
  readonly #set: TemplateSet;

  /** Adds the template and its definitions to a set. Throws if it is invalid. */
  constructor(source: string, name = 'output', set = new TemplateSet(KUBECTL_FUNCTIONS)) {
    this.#source = source;
    this.#name = name;
    this.#set = set;
    const all = this.#parse();
    for (const [own, parts] of all)
      if (!isBlank(parts) || !set.find(own)) set.add(own, this.#executor(own, parts));
    this.execute = this.#executor(name, all.get(name)!);
  }

  /** Executes the template on JSON, whose whole numbers are int64. Throws on failure. */
  text(data: unknown, mayMiss: boolean): string {
    return this.execute(withIntegers(data), mayMiss);
  }

  #parse(): ReadonlyMap<string, readonly Part[]> {
    const isFunction = (name: string): boolean =>
      name === 'and' || name === 'or' || this.#set.functionNamed(name) !== undefined;
    try {
      return parseTemplate(this.#source, this.#name, isFunction);
    } catch (e) {
      if (!(e instanceof TemplateMistake)) throw e;
      const [line, start] = [this.#line(e.pos), this.#line(e.actionPos)];
      const where = `${e.message.endsWith(' action') ? '' : ' in action'} started at ${start}`;
      throw new TemplateError(line, '', new Error(e.message + (line === start ? '' : where)));
    }
  }

  #executor(name: string, parts: readonly Part[]): Execute {
    return (data, mayMiss) => {
      try {
        return this.#set.nested(name, () => new Execution(this.#set, data, mayMiss).all(parts));
      } catch (e) {
        if (!(e instanceof Failure)) throw e;
        const { pos, text } = e.at;
        const before = this.#source.slice(this.#source.lastIndexOf('\n', pos - 1) + 1, pos);
        const location = `${this.#line(pos)}:${byteLength(before)}`;
        throw new TemplateError(location, `executing ${goQuote(name)} at <${text}>:`, e);
      }
    };
  }

  #line(pos: number): string {
    return `${this.#name}:${this.#source.slice(0, pos).split('\n').length}`;
  }
}
