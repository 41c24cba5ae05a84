import { goQuote } from '../goQuote.ts';
import { TEMPLATE_FUNCTIONS } from './templateFunctions.ts';
import type { Functions, TemplateFunction } from './templateValues.ts';
import { Bytes, checkDepth, TemplateLimit } from './templateValues.ts';

const NESTING_MAX = 100;

/** Commands, iterations and visited values in one execution. */
const STEPS_MAX = 4_000_000;

/** Whether a missing key is allowed. With `zero` it is, but a field of the missing value is not. */
export type MayMiss = boolean | 'zero';

/** Executes a parsed template. */
export type Execute = (data: unknown, mayMiss: MayMiss) => string;

/** Templates that can call each other by name, with their functions. */
export class TemplateSet {
  readonly #functions: readonly Functions[];
  /** The innermost scope is first. */
  readonly #scopes = [new Map<string, Execute>()];
  #depth = 0;
  #steps = 0;

  constructor(...more: readonly Functions[]) {
    this.#functions = [...more, TEMPLATE_FUNCTIONS];
  }

  functionNamed(name: string): TemplateFunction | undefined {
    return this.#functions.find((table) => Object.hasOwn(table, name))?.[name];
  }

  find(name: string): Execute | undefined {
    return this.#scopes.find((scope) => scope.has(name))?.get(name);
  }

  add(name: string, execute: Execute): void {
    this.#scopes[0]!.set(name, execute);
  }

  /** Runs `act`, then forgets the templates that it has added. */
  scoped<T>(act: () => T): T {
    this.#scopes.unshift(new Map());
    try {
      return act();
    } finally {
      this.#scopes.shift();
    }
  }

  /** Runs the execution of a template, within the limits. */
  nested(name: string, act: () => string): string {
    if (this.#depth >= NESTING_MAX)
      throw new TemplateLimit(`more than ${NESTING_MAX} nested templates (${goQuote(name)})`);
    if (this.#depth++ === 0) this.#steps = 0;
    try {
      return act();
    } catch (error) {
      throw isExhaustion(error) ? new TemplateLimit('a template this deep or this large') : error;
    } finally {
      this.#depth--;
    }
  }

  /** Accounts for work. Throws when one execution does too much. */
  spend(steps: number): void {
    this.#steps += steps;
    if (this.#steps > STEPS_MAX) throw new TemplateLimit('a template that takes this long');
  }

  /** Accounts for a visit of all parts of a value. Throws when it has no end. */
  spendOn(v: unknown, depth = 0): void {
    const text = v instanceof Bytes ? v.text : v;
    this.spend(typeof text === 'string' ? 1 + (text.length >> 7) : 1);
    if (typeof text !== 'object' || text === null) return;
    checkDepth(depth);
    for (const part of Object.values(text)) this.spendOn(part, depth + 1);
  }
}

/** Returns whether JavaScript has run out of stack, or of room for a text or a list. */
export function isExhaustion(error: unknown): boolean {
  return error instanceof RangeError || (error as Error).name === 'InternalError';
}
