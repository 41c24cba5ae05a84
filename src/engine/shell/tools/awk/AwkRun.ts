import { checkCount, checkLength } from '../../limits.ts';
import type { ToolContext } from '../../Tool.ts';
import { NotModelled, ToolError } from '../../ToolError.ts';
import type { AwkMemory } from './AwkMemory.ts';
import type { AwkProgram, Expression, Place, Statement } from './AwkProgram.ts';
import { isPlace, RECORD } from './AwkProgram.ts';
import type { AwkStreams } from './AwkStreams.ts';
import type { Value } from './values.ts';
import {
  arithmetic,
  awkRegex,
  isNumeric,
  isTrue,
  splitFields,
  sprintf,
  toNumber,
  toText,
} from './values.ts';

/** How a statement ended; undefined: normally. */
export type Jump = 'break' | 'continue' | 'next' | 'exit' | 'return' | undefined;

interface Reference {
  get(): Value;
  set(value: Value): void;
}

/** Carries `next` or `exit` out of a function. */
class Unwinding extends Error {}

/** A limit of our own, so that the result does not depend on the size of the stack. */
const DEPTH_MAX = 600;
const NODE_COST = 1 / 4;
const CHAR_COST = 1 / 256;

/** Runs the statements and expressions of an awk program. */
export class AwkRun {
  exitCode = 0;
  readonly #c: ToolContext;
  readonly #functions: AwkProgram['functions'];
  readonly #memory: AwkMemory;
  readonly #streams: AwkStreams;
  #returned: Value = null;
  #depth = 0;

  constructor(c: ToolContext, program: AwkProgram, memory: AwkMemory, streams: AwkStreams) {
    this.#c = c;
    this.#functions = program.functions;
    this.#memory = memory;
    this.#streams = streams;
  }

  /** Runs the actions of BEGIN or END. */
  actions(body: readonly Statement[]): Jump {
    return this.#outermost(() => this.#run({ kind: 'block', body }));
  }

  /** Runs the rules for the current record. `ranges` has the indexes of the open ranges. */
  rules(rules: AwkProgram['rules'], ranges: Set<number>): Jump {
    return this.#outermost(() => {
      for (const [i, { test, last, action }] of rules.entries()) {
        if (!ranges.delete(i) && !this.#test(test)) continue;
        if (last && !this.#test(last)) ranges.add(i);
        const jump = this.#run(action);
        if (jump) return jump;
      }
      return undefined;
    });
  }

  #outermost(run: () => Jump): Jump {
    try {
      return run();
    } catch (error) {
      if (!(error instanceof Unwinding)) throw error;
      this.#depth = 0;
      this.#memory.locals = new Map();
      return error.message as Jump;
    }
  }

  #enter(): void {
    this.#c.spend(NODE_COST);
    if (++this.#depth > DEPTH_MAX) throw new NotModelled('recursion this deep');
  }

  #run(s: Statement): Jump {
    this.#enter();
    const jump = this.#execute(s);
    this.#depth--;
    return jump;
  }

  #execute(s: Statement): Jump {
    switch (s.kind) {
      case 'block':
        for (const inner of s.body) {
          const jump = this.#run(inner);
          if (jump) return jump;
        }
        break;
      case 'expression':
        this.#value(s.value);
        break;
      case 'system':
        this.#streams.enqueue(this.#text(s.value), '');
        break;
      case 'print':
        this.#print(s);
        break;
      case 'if':
        return this.#run(this.#test(s.test) ? s.yes : s.no);
      case 'loop':
        for (let more = s.testsLast ?? this.#test(s.test); more; more = this.#test(s.test)) {
          const jump = this.#run(s.body);
          if (jump && jump !== 'continue') return jump === 'break' ? undefined : jump;
          this.#run(s.step);
        }
        break;
      case 'each':
        for (const input of Array.from(this.#array(s.name).keys())) {
          this.#reference(s.place).set({ input });
          const jump = this.#run(s.body);
          if (jump && jump !== 'continue') return jump === 'break' ? undefined : jump;
        }
        break;
      case 'delete':
        if (s.keys) this.#array(s.name).delete(this.#key(s.keys));
        else this.#array(s.name).clear();
        break;
      default:
        this.#returned = s.value ? this.#value(s.value) : null;
        if (s.kind === 'exit' && s.value) this.exitCode = toNumber(this.#returned) & 0xff;
        return s.kind;
    }
    return undefined;
  }

  #print({ args, formatted, redirect }: Extract<Statement, { kind: 'print' }>): void {
    const memory = this.#memory;
    const values = args.map((e) => this.#value(e));
    const text = formatted
      ? sprintf(memory.text(values[0]!), values.slice(1))
      : values.map((v) => toText(v, memory.setting('OFMT'))).join(memory.setting('OFS')) +
        memory.setting('ORS');
    this.#c.spend(text.length * CHAR_COST);
    this.#streams.write(text, redirect?.[0], redirect && this.#text(redirect[1]));
  }

  #array(name: string): Map<string, Value> {
    return this.#memory.variable(name).array;
  }

  #key(keys: readonly Expression[]): string {
    return keys.map((e) => this.#text(e)).join(this.#memory.setting('SUBSEP'));
  }

  #test(e: Expression): boolean {
    return isTrue(this.#value(e));
  }

  #text(e: Expression): string {
    const text = this.#memory.text(this.#value(e));
    this.#c.spend(text.length * CHAR_COST);
    return text;
  }

  #pattern(e: Expression): string {
    return e.kind === 'regex' ? e.source : this.#text(e);
  }

  #reference(p: Place): Reference {
    const memory = this.#memory;
    if (p.kind === 'variable')
      return { get: () => memory.get(p.name), set: (v) => memory.set(p.name, v) };
    if (p.kind === 'field') {
      const i = Math.trunc(toNumber(this.#value(p.index)));
      const set = (v: Value): void => {
        memory.setField(i, v);
        this.#c.spend(toNumber(memory.get('NF')) * NODE_COST);
      };
      return { get: () => memory.field(i), set };
    }
    const [array, key] = [this.#array(p.name), this.#key(p.keys)];
    if (!array.has(key)) checkCount(array.set(key, null).size);
    return { get: () => array.get(key) ?? null, set: (v) => void array.set(key, v) };
  }

  #value(e: Expression): Value {
    this.#enter();
    const value = this.#evaluate(e);
    if (typeof value === 'string') checkLength(value.length);
    this.#depth--;
    return typeof value === 'boolean' ? Number(value) : value;
  }

  #evaluate(e: Expression): Value | boolean {
    switch (e.kind) {
      case 'literal':
        return e.value;
      case 'regex':
        return this.#binary('~', RECORD, e);
      case 'group':
        return this.#value(e.items[0]!);
      case 'not':
        return !this.#test(e.operand);
      case 'binary':
        return this.#binary(e.operator, e.left, e.right);
      case 'choice':
        return this.#value(this.#test(e.test) ? e.yes : e.no);
      case 'in':
        return this.#array(e.name).has(this.#key(e.keys));
      case 'assign': {
        const [given, place] = [this.#value(e.value), this.#reference(e.place)];
        const old = place.get();
        const value = e.operator === '=' ? given : arithmetic(e.operator, old, given);
        place.set(value);
        return e.postfix ? toNumber(old) : value;
      }
      case 'call':
        return this.#call(e.name, e.args);
      case 'getline': {
        const input = e.command
          ? this.#streams.recordFrom(this.#text(e.command))
          : e.file
            ? this.#streams.recordOf(this.#text(e.file))
            : this.#streams.nextRecord();
        if (typeof input !== 'string') return input === null ? -1 : 0;
        this.#reference(e.place).set({ input });
        return 1;
      }
      default:
        return this.#reference(e).get();
    }
  }

  #binary(operator: string, left: Expression, right: Expression): Value | boolean {
    if (operator === '') return this.#text(left) + this.#text(right);
    if (operator === '&&') return this.#test(left) && this.#test(right);
    if (operator === '||') return this.#test(left) || this.#test(right);
    if (operator.endsWith('~'))
      return awkRegex(this.#pattern(right)).test(this.#text(left)) === (operator === '~');
    const sides = [this.#value(left), this.#value(right)] as const;
    if ('+-*/%^'.includes(operator)) return arithmetic(operator, ...sides);
    const [a, b] = sides.every(isNumeric)
      ? sides.map(toNumber)
      : sides.map((v) => this.#memory.text(v));
    return operator === '!=' ? a !== b : operator.includes(a === b ? '=' : a! < b! ? '<' : '>');
  }

  #call(name: string, args: readonly Expression[]): Value {
    const own = this.#functions.get(name);
    if (!own) return this.#builtIn(name, args);
    const { locals } = this.#memory;
    this.#memory.locals = new Map(
      own.params.map((param, i) => {
        const arg = args[i];
        const array = arg?.kind === 'variable' ? this.#array(arg.name) : new Map<string, Value>();
        return [param, { value: arg ? this.#value(arg) : null, array }];
      }),
    );
    const jump = this.#run(own.body);
    this.#memory.locals = locals;
    if (jump === 'exit' || jump === 'next') throw new Unwinding(jump);
    return jump === 'return' ? this.#returned : null;
  }

  #builtIn(name: string, args: readonly Expression[]): Value {
    const arg = (i: number): Expression => {
      if (args[i]) return args[i];
      throw new ToolError(`not enough arguments in call to ${name}`, 2);
    };
    const text = (i: number): string => this.#text(arg(i));
    const number = (i: number): number => toNumber(this.#value(arg(i)));
    switch (name) {
      case 'length': {
        const [of = RECORD] = args;
        return (of.kind === 'variable' && this.#array(of.name).size) || this.#text(of).length;
      }
      case 'substr': {
        const rest = text(0).slice(Math.max(0, number(1) - 1));
        return args[2] ? rest.slice(0, Math.max(0, number(2))) : rest;
      }
      case 'index':
        return text(0).indexOf(text(1)) + 1;
      case 'tolower':
        return text(0).toLowerCase();
      case 'toupper':
        return text(0).toUpperCase();
      case 'sprintf':
        return sprintf(
          text(0),
          args.slice(1).map((e) => this.#value(e)),
        );
      case 'split':
        return this.#split(text(0), arg(1), args[2]);
      case 'sub':
      case 'gsub':
        return this.#substitute(this.#pattern(arg(0)), text(1), args[2] ?? RECORD, name === 'gsub');
      case 'match':
        if (args[2]) throw new NotModelled('match with an array');
        return this.#match(text(0), this.#pattern(arg(1)));
      case 'int':
        return Math.trunc(number(0));
      case 'sqrt':
        return Math.sqrt(number(0));
      case 'rand':
        return this.#streams.journal.once(() => this.#c.random());
      case 'systime':
        return this.#streams.journal.once(() => Math.floor(this.#c.now / 1e6));
      case 'close':
        return this.#streams.close(text(0));
      case 'system':
        return this.#streams.journal.run(text(0), false).code;
      case 'srand':
      case 'fflush':
        return 0;
      default:
        throw new NotModelled(`the function ${name}`);
    }
  }

  #match(text: string, pattern: string): number {
    const found = awkRegex(pattern).exec(text);
    const start = found ? found.start + 1 : 0;
    this.#memory.set('RSTART', start);
    this.#memory.set('RLENGTH', found ? found.end - found.start : -1);
    return start;
  }

  #split(
    text: string,
    into: Expression,
    by: Expression = { kind: 'variable', name: 'FS' },
  ): number {
    if (into.kind !== 'variable')
      throw new ToolError('the second argument of split is not an array', 2);
    const fields = splitFields(text, by.kind === 'regex' ? `(${by.source})` : this.#text(by));
    checkCount(fields.length);
    this.#c.spend(fields.length * NODE_COST);
    const array = this.#array(into.name);
    array.clear();
    for (const [i, input] of fields.entries()) array.set(String(i + 1), { input });
    return fields.length;
  }

  #substitute(pattern: string, to: string, target: Expression, all: boolean): number {
    if (!isPlace(target)) throw new ToolError('the target of a substitution is not a variable', 2);
    const place = this.#reference(target);
    const text = this.#memory.text(place.get());
    const found = awkRegex(pattern)
      .all(text)
      .slice(0, all ? undefined : 1);
    this.#c.spend(text.length * NODE_COST);
    let [result, from] = ['', 0];
    for (const { start, end } of found) {
      checkLength(result.length + to.length + (to.split('&').length - 1) * (end - start));
      result +=
        text.slice(from, start) + to.replace(/\\[\\&]|&/g, (s) => s[1] ?? text.slice(start, end));
      from = end;
    }
    if (found.length > 0) place.set(result + text.slice(from));
    return found.length;
  }
}
