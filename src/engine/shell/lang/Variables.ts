import { SECOND } from '../../sim/time.ts';
import { checkCount, checkLength } from '../limits.ts';
import type { ProcessContext } from '../system/ProcessContext.ts';
import type { Environment } from '../Tool.ts';
import { ToolError } from '../ToolError.ts';
import type { ArithmeticScope } from './arithmetic.ts';
import { ArithmeticError, evaluateArithmetic } from './arithmetic.ts';
import type { Elements, ShellState, Variable, VariableTable } from './ShellState.ts';
import { callsOf, lookUp, sourcesOf, without } from './ShellState.ts';
import type { Assignment } from './syntax.ts';

const RECURSION_MAX = 16;

const BASH_CONSTANTS: Readonly<Record<string, Variable['value']>> = {
  BASH: '/bin/bash',
  BASH_VERSINFO: { 0: '5', 1: '2', 2: '15', 3: '1', 4: 'release' },
  BASH_VERSION: '5.2.15(1)-release',
  HOSTTYPE: 'x86_64',
  MACHTYPE: 'x86_64-pc-linux-gnu',
  OSTYPE: 'linux-gnu',
};

/** Returns whether a text can name a variable. */
export function isName(text: string): boolean {
  return /^[a-z_]\w*$/i.test(text);
}

/** Returns the elements of an array with indices from 0. */
export function indexed(values: readonly string[]): Elements {
  checkCount(values.length);
  return Object.fromEntries(values.entries());
}

/** Returns the environment that a shell gives to its children. */
export function exportedVariables(base: Environment, variables: VariableTable): Environment {
  let env = base;
  for (const [name, v] of Object.entries(variables)) {
    const value = v?.flags.includes('x') && typeof v.value === 'string' ? v.value : undefined;
    if (value === lookUp(env, name)) continue;
    env = value === undefined ? without(env, name) : { ...env, [name]: value };
  }
  return env;
}

const nextIndex = (elements: Elements): number => Number(Object.keys(elements).at(-1) ?? -1) + 1;

/** The variables of a shell. */
export class Variables implements ArithmeticScope {
  /** Counts reads of variables that change by themselves. */
  volatileReads = 0;
  readonly #state: ShellState;
  readonly #c: ProcessContext;
  #depth = 0;

  constructor(state: ShellState, c: ProcessContext) {
    this.#state = state;
    this.#c = c;
  }

  /** Returns a variable with its attributes, without following a name reference. */
  own(name: string): Variable | undefined {
    const own = lookUp(this.#state.variables, name);
    if (own !== undefined) return own ?? undefined;
    const inherited = lookUp(this.#c.env, name);
    if (inherited !== undefined) return { value: inherited, flags: 'x' };
    const value = this.#builtIn(name);
    return value === undefined ? undefined : { value, flags: '' };
  }

  /** Returns the sorted names of all variables. */
  names(): readonly string[] {
    const all = Object.keys({ ...this.#c.env, ...this.#state.variables });
    return all.filter((name) => this.own(name)).sort();
  }

  /** Returns the value of a variable or of one element. */
  get(name: string, index?: string): string | undefined {
    if (index !== undefined) return lookUp(this.elements(name), this.#key(name, index));
    const value = this.own(this.#target(name))?.value;
    return typeof value === 'object' ? value['0'] : value;
  }

  /** Returns the elements of a variable; a plain value is element 0. */
  elements(name: string): Elements {
    const value = this.own(this.#target(name))?.value;
    return typeof value === 'string' ? { 0: value } : (value ?? {});
  }

  /** Replaces a variable with its attributes, without any check. */
  define(name: string, variable: Variable | null): void {
    const { variables } = this.#state;
    this.#c.spend(Object.keys(variables).length >> 3);
    this.#state.variables = { ...variables, [name]: variable };
  }

  /** Sets the whole value of a variable. */
  set(name: string, value: string | Elements): void {
    const target = this.#target(name);
    const old = this.own(target);
    let flags = old?.flags ?? '';
    if (flags.includes('r')) throw new ToolError(`${name}: readonly variable`);
    if (!flags.includes('x') && this.#state.options.includes('allexport')) flags += 'x';
    if (typeof value === 'string') checkLength(value.length);
    else this.#c.spend(Object.keys(value).length >> 4);
    if (name === 'SECONDS' && this.#state.dialect === 'bash') {
      this.#state.secondsSince = this.#c.now - (Number(value) || 0) * SECOND;
    } else if (name !== 'RANDOM' && (value !== old?.value || flags !== old.flags)) {
      this.define(target, { value, flags });
    }
  }

  /** Carries out an assignment. */
  assign({ name, append, index, value = '', elements }: Assignment<string>): void {
    if (elements) {
      const all = new Map(append ? Object.entries(this.elements(name)) : []);
      let next = append ? nextIndex(this.elements(name)) : 0;
      for (const element of elements) {
        const key = element.key === undefined ? String(next) : this.#key(name, element.key);
        all.set(key, element.value);
        next = Number(key) + 1;
      }
      checkCount(all.size);
      this.#c.spend(all.size >> 2);
      return this.set(name, Object.fromEntries(all));
    }
    const { flags = '', value: whole } = this.own(this.#target(name)) ?? {};
    const key = index === undefined ? '0' : this.#key(name, index);
    const old = append ? (lookUp(this.elements(name), key) ?? '') : '';
    let text = flags.includes('i') ? `${this.evaluate(old) + this.evaluate(value)}` : old + value;
    if (flags.includes('u')) text = text.toUpperCase();
    if (flags.includes('l')) text = text.toLowerCase();
    checkLength(text.length);
    const isArray = index !== undefined || typeof whole === 'object';
    return this.set(name, isArray ? { ...this.elements(name), [key]: text } : text);
  }

  /** Removes a variable or one element. */
  unset(name: string, index?: string): void {
    if (this.own(name)?.flags.includes('r')) {
      throw new ToolError(`${name}: cannot unset: readonly variable`);
    }
    if (index === undefined) this.define(name, null);
    else this.set(name, without(this.elements(name), this.#key(name, index)));
  }

  /** Returns the environment for a child. */
  exported(): Environment {
    return exportedVariables(this.#c.env, this.#state.variables);
  }

  /** Evaluates an arithmetic expression. */
  evaluate(text: string): bigint {
    if (this.#depth > RECURSION_MAX) {
      throw new ToolError(`${text}: expression recursion level exceeded`);
    }
    this.#c.spend(text.length / 8);
    this.#depth++;
    try {
      return evaluateArithmetic(text, this);
    } catch (error) {
      if (!(error instanceof ArithmeticError) || this.#state.dialect !== 'ash') throw error;
      throw new ToolError(
        error.message.includes('by 0') ? 'divide by zero' : 'arithmetic syntax error',
      );
    } finally {
      this.#depth--;
    }
  }

  number(name: string, index: string | undefined): bigint {
    return this.evaluate(this.get(name, index) ?? '0');
  }

  setNumber(name: string, index: string | undefined, value: bigint): void {
    this.assign({ name, index, value: String(value) });
  }

  #target(name: string): string {
    const own = lookUp(this.#state.variables, name);
    return own?.flags.includes('n') && typeof own.value === 'string' ? own.value : name;
  }

  #key(name: string, index: string): string {
    if (this.own(this.#target(name))?.flags.includes('A')) return index;
    const n = Number(this.evaluate(index));
    return String(n < 0 ? n + nextIndex(this.elements(name)) : n);
  }

  #volatile(value: number): string {
    this.volatileReads++;
    return String(Math.floor(value));
  }

  #builtIn(name: string): Variable['value'] {
    const [state, c] = [this.#state, this.#c];
    if (name === 'IFS') return ' \t\n';
    if (name === 'OPTIND') return '1';
    if (name === 'PPID') return String(c.process.parent);
    if (state.dialect === 'dash') return undefined;
    if (name === 'RANDOM') return this.#volatile(c.random() * 32_768);
    if (name === 'EPOCHSECONDS') return this.#volatile(c.now / SECOND);
    if (name === 'LINENO') return String(state.line);
    if (name === 'HOSTNAME') return c.hostname;
    if (name === 'FUNCNAME')
      return indexed(
        callsOf(state)
          .map((call) => call.name)
          .reverse(),
      );
    if (state.dialect === 'ash') return undefined;
    if (name === '_') return state.lastArgument;
    if (name === 'SECONDS') return this.#volatile((c.now - state.secondsSince) / SECOND);
    if (name === 'PIPESTATUS') return indexed(state.pipeStatus.map(String));
    if (name === 'UID' || name === 'EUID') return String(c.user.uid);
    if (name === 'BASHPID') return String(c.table.visiblePid(c.pid));
    if (name === 'BASH_SOURCE') return indexed(sourcesOf(state));
    if (name === 'BASH_COMMAND') return state.command;
    if (name === 'SRANDOM') return this.#volatile(c.random() * (2 ** 32 - 1));
    if (name === 'EPOCHREALTIME') return this.#volatile(c.now).replace(/\d{6}$/, '.$&');
    if (name === 'GROUPS') return indexed([...new Set([c.user.gid, ...c.user.groups])].map(String));
    return lookUp(BASH_CONSTANTS, name);
  }
}
