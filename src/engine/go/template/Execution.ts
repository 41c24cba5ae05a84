import { goQuote } from '../goQuote.ts';
import { plainText, printedText } from './formatValues.ts';
import type { Command, Control, Operand, Part, Pipe, Place } from './parseTemplate.ts';
import { literalArgument, valueArgument } from './templateArguments.ts';
import type { MayMiss, TemplateSet } from './TemplateSet.ts';
import { isExhaustion } from './TemplateSet.ts';
import type { Dict, TemplateFunction } from './templateValues.ts';
import {
  Bytes,
  checkTextLength,
  goTypeOf,
  Int,
  integerOf,
  isDict,
  isNil,
  isTruth,
  sortedKeys,
  TemplateLimit,
  typeName,
  valueAt,
} from './templateValues.ts';

/** An error of an execution, at the part that was evaluated last. */
export class Failure extends Error {
  readonly at: Place;

  constructor(message: string, at: Place, cause?: unknown) {
    super(message, { cause });
    this.at = at;
  }
}

/** A value. One from an `[]interface {}` or such a map is boxed: errors name that type. */
interface Held {
  readonly value: unknown;
  readonly isBoxed: boolean;
}

/** The operands that follow a function or a method, and the value of the command before. */
interface Given {
  readonly operands: readonly Operand[];
  readonly piped: readonly unknown[];
}

type Jump = 'break' | 'continue' | undefined;

const NOTHING: Given = { operands: [], piped: [] };
const plain = (value: unknown): Held => ({ value, isBoxed: false });
const elementOf = (whole: unknown, value: unknown): Held => ({
  value,
  isBoxed: goTypeOf(whole)?.zero === undefined,
});

/** One execution of a template. Models: text/template exec.go */
export class Execution {
  readonly #set: TemplateSet;
  readonly #mayMiss: MayMiss;
  readonly #variables: { readonly name: string; held: Held }[];
  #dot: Held;
  #at: Place = { pos: 0, text: '' };
  #out = '';

  constructor(set: TemplateSet, data: unknown, mayMiss: MayMiss) {
    this.#set = set;
    this.#mayMiss = mayMiss;
    this.#dot = plain(data ?? undefined);
    this.#variables = [{ name: '$', held: this.#dot }];
  }

  /** Returns the text of the parts. Throws a `Failure`. */
  all(parts: readonly Part[]): string {
    this.#parts(parts);
    return this.#out;
  }

  #fail(message: string): never {
    throw new Failure(message, this.#at);
  }

  /** Executes parts. Returns `break` or `continue` if one ended them early. */
  #parts(parts: readonly Part[]): Jump {
    this.#set.spend(1 + parts.length);
    for (const p of parts) {
      if (p.type === 'text') this.#out += p.text;
      else if (p.type === 'action') this.#action(p.pipe);
      else if (p.type === 'template') this.#out += this.#include(p);
      else {
        const jump = 'body' in p ? this.#scoped(() => this.#control(p)) : p.type;
        if (jump) return jump;
      }
      checkTextLength(this.#out.length);
    }
    return undefined;
  }

  #action(pipe: Pipe): void {
    const value = this.#pipe(pipe);
    if (pipe.variables.length > 0) return;
    this.#set.spendOn(value);
    this.#out += printedText(value);
  }

  #include(p: Extract<Part, { type: 'template' }>): string {
    this.#at = p;
    const execute = this.#set.find(p.name) ?? this.#fail(`template ${goQuote(p.name)} not defined`);
    return execute(p.pipe && this.#pipe(p.pipe), this.#mayMiss);
  }

  /** Runs `act`, then restores the variables and the dot. */
  #scoped(act: () => Jump): Jump {
    const [dot, depth] = [this.#dot, this.#variables.length];
    const jump = act();
    this.#dot = dot;
    this.#variables.length = depth;
    return jump;
  }

  #control(p: Control): Jump {
    const value = this.#pipe(p.pipe);
    if (p.type === 'range') return this.#range(p, value);
    if (!isTruth(value)) return this.#parts(p.otherwise);
    if (p.type === 'with') this.#dot = plain(value);
    return this.#parts(p.body);
  }

  #range({ pipe: { variables }, body, otherwise }: Control, value: unknown): Jump {
    let isEmpty = true;
    for (const [key, item] of this.#pairs(value, variables.length)) {
      isEmpty = false;
      const given = variables.length === 2 ? [plain(key), item] : [item];
      variables.forEach((name, i) => (this.#variable(name).held = given[i]!));
      const jump = this.#scoped(() => {
        this.#dot = item;
        return this.#parts(body);
      });
      if (jump === 'break') break;
    }
    return isEmpty ? this.#parts(otherwise) : undefined;
  }

  *#pairs(v: unknown, variables: number): Iterable<readonly [unknown, Held]> {
    const count = integerOf(v);
    if (Array.isArray(v)) yield* v.map((x: unknown, i) => [new Int(i), elementOf(v, x)] as const);
    else if (isDict(v)) yield* sortedKeys(v).map((k) => [k, elementOf(v, v[k])] as const);
    else if (count !== undefined) {
      if (variables > 1) this.#fail(`can't use ${count} to iterate over more than one variable`);
      for (let i = 0n; i < count; i++) yield [i, plain(v instanceof Int ? new Int(i) : i)];
    } else if (v instanceof Bytes) throw new TemplateLimit('a range over bytes');
    else if (!isNil(v)) this.#fail(`range can't iterate over ${plainText(v)}`);
  }

  #variable(name: string): { held: Held } {
    const found = this.#variables.findLast((v) => v.name === name);
    return found ?? this.#fail(`undefined variable: ${name}`);
  }

  #pipe({ commands, variables, declares }: Pipe): unknown {
    let piped: readonly unknown[] = [];
    for (const command of commands) piped = [this.#command(command, piped) ?? undefined];
    for (const name of variables) {
      if (declares) this.#variables.push({ name, held: plain(piped[0]) });
      else this.#variable(name).held = plain(piped[0]);
    }
    return piped[0];
  }

  #command(command: Command, piped: readonly unknown[]): unknown {
    const [first, ...operands] = command.operands as readonly [Operand, ...Operand[]];
    if (first.type === 'function') return this.#function(first, { operands, piped }, command);
    if (first.type === 'fields') return this.#fields(first, { operands, piped });
    if (first.type !== 'pipe') this.#at = first;
    if (operands.length + piped.length > 0)
      this.#fail(`can't give argument to non-function ${first.text}`);
    if (first.text === 'nil') this.#fail('nil is not a command');
    return this.#held(first).value;
  }

  #held(o: Operand): Held {
    this.#at = o;
    switch (o.type) {
      case 'literal':
        return plain(o.value);
      case 'dot':
        return this.#dot;
      case 'variable':
        return this.#variable(o.name).held;
      case 'pipe':
        return plain(this.#pipe(o.pipe));
      case 'function':
        return plain(this.#function(o, NOTHING, o));
      case 'fields':
        return plain(this.#fields(o, NOTHING));
    }
  }

  #function(o: Extract<Operand, { type: 'function' }>, given: Given, whole: Place): unknown {
    this.#at = o;
    const { name } = o;
    if (name !== 'and' && name !== 'or')
      return this.#call(name, this.#set.functionNamed(name)!, given, whole);
    if (given.operands.length + given.piped.length === 0)
      this.#fail(`wrong number of args for ${name}: want at least 1 got 0`);
    let value: unknown;
    for (const operand of given.operands) {
      value = this.#held(operand).value;
      if (isTruth(value) === (name === 'or')) return value;
    }
    return given.piped.length > 0 ? given.piped[0] : value;
  }

  #arguments(name: string, f: TemplateFunction, { operands, piped }: Given): readonly unknown[] {
    const [count, least] = [operands.length + piped.length, f.parameters.length];
    if (f.rest && count < least)
      this.#fail(`wrong number of args for ${name}: want at least ${least} got ${operands.length}`);
    if (!f.rest && count !== least)
      this.#fail(`wrong number of args for ${name}: want ${least} got ${count}`);
    return Array.from({ length: count }, (_, i) => {
      const [o, parameter] = [operands[i], (f.parameters[i] ?? f.rest)!];
      const value = o ? this.#held(o).value : piped[0];
      if (parameter === 'tree') this.#set.spendOn(value);
      else if (typeof value === 'string') this.#set.spend(value.length >> 7);
      try {
        return o?.type === 'literal'
          ? literalArgument(o, parameter)
          : valueArgument(value, parameter);
      } catch (error) {
        return this.#fail((error as Error).message);
      }
    });
  }

  #call(name: string, f: TemplateFunction, given: Given, whole: Place): unknown {
    const args = this.#arguments(name, f, given);
    try {
      const result = f.call(...(args as never[]));
      if (typeof result === 'string') checkTextLength(result.length);
      const isNew = typeof result === 'string' || (Array.isArray(result) && !args.includes(result));
      this.#set.spend(1 + (isNew ? result.length >> (Array.isArray(result) ? 2 : 5) : 0));
      return result;
    } catch (error) {
      if ((error as Error).message.startsWith('not modelled: ') || isExhaustion(error)) throw error;
      throw new Failure(`error calling ${name}: ${(error as Error).message}`, whole, error);
    }
  }

  #fields(o: Extract<Operand, { type: 'fields' }>, given: Given): unknown {
    let held = o.base ? this.#held(o.base) : this.#dot;
    if (!o.base || o.base.type === 'variable') this.#at = o;
    for (const [i, name] of o.names.entries())
      held = this.#field(held, name, i === o.names.length - 1 ? given : NOTHING, o);
    return held.value;
  }

  #field({ value: v, isBoxed }: Held, name: string, given: Given, whole: Place): Held {
    if (v === undefined) {
      if (this.#mayMiss) return plain(undefined);
      this.#fail(`nil data; no entry for key ${goQuote(name)}`);
    }
    if (v === null) this.#fail(`nil pointer evaluating interface {}.${name}`);
    const type = goTypeOf(v);
    const method = valueAt(type?.methods ?? {}, name) as TemplateFunction | undefined;
    if (method) return plain(this.#call(name, method, given, whole));
    if (type?.lacks?.split(' ').includes(name)) throw new TemplateLimit(`${type.name}.${name}`);
    const hasArguments = given.operands.length + given.piped.length > 0;
    if (type?.kind && /^[A-Z]/.test(name) && Object.hasOwn(v, name)) {
      if (hasArguments) this.#fail(`${name} has arguments but cannot be invoked as function`);
      return plain((v as Dict)[name]);
    }
    if (!isDict(v))
      this.#fail(`can't evaluate field ${name} in type ${isBoxed ? 'interface {}' : typeName(v)}`);
    if (hasArguments) this.#fail(`${name} is not a method but has arguments`);
    if (Object.hasOwn(v, name)) return elementOf(v, v[name]);
    if (!this.#mayMiss) this.#fail(`map has no entry for key ${goQuote(name)}`);
    return elementOf(v, this.#mayMiss === 'zero' ? (type?.zero ?? null) : undefined);
  }
}
