import { NotModelled, ToolError } from '../../ToolError.ts';
import type { AwkProgram, Expression, Place, Statement } from './AwkProgram.ts';
import { isPlace, RECORD } from './AwkProgram.ts';
import { unescaped } from './values.ts';

const TOKEN =
  /(?:[ \t\r]|\\\n|#.*)*([A-Za-z_]\w*|(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?|"(?:[^"\\\n]|\\[^])*"|[-+*/%^=!<>]=|\+\+|--|&&|\|\||>>|!~|[^]?)/y;
const REGEX = /\/((?:[^/\\[\n]|\\.|\[[^\]\n]*\])*)\//y;
const NAME =
  /^(?!(?:BEGIN|END|function|if|else|while|for|do|in|break|continue|next|exit|return|delete|printf?)$)[A-Za-z_]/;
const BUILT_IN =
  /^(?:length|substr|index|split|g?sub|match|sprintf|int|sqrt|s?rand|to(?:low|upp)er|system|close)$/;
const ENDS_STATEMENT = /^[;\n}]?$/;
const DEPTH_MAX = 100;

/** Binary operators, from the weakest to the strongest. */
const LEVELS = ['?', '||', '&&', 'in', '~ !~', '< <= == != > >=', '', '+ -', '* / %', '^'].map(
  (l) => l.split(' '),
);
const CONCATENATION = 6;
const ADDITION = 7;
const POWER = 9;

const ONE: Expression = { kind: 'literal', value: 1 };
const NOTHING: Statement = { kind: 'block', body: [] };

/** Parses a program of POSIX awk. */
export class AwkParser {
  readonly #source: string;
  #token = '';
  #end = 0;
  #depth = 0;
  /** `>` is a redirection here. */
  #printing = false;

  constructor(source: string) {
    this.#source = source;
    this.#next();
  }

  program(): AwkProgram {
    const p: AwkProgram = { begin: [], rules: [], end: [], functions: new Map() };
    while (this.#skip(';\n') !== '') {
      if (this.#take('BEGIN')) p.begin.push(this.#block());
      else if (this.#take('END')) p.end.push(this.#block());
      else if (this.#take('function')) {
        const name = this.#name();
        this.#expect('(');
        const params = this.#list(')').map((e) => (e.kind === 'variable' ? e.name : this.#fail()));
        this.#skip('\n');
        p.functions.set(name, { params, body: this.#block() });
      } else {
        const test = this.#token === '{' ? ONE : this.#expression();
        const last = this.#take(',') ? this.#expression() : undefined;
        const print: Statement = { kind: 'print', formatted: false, args: [RECORD] };
        p.rules.push({ test, last, action: this.#token === '{' ? this.#block() : print });
      }
    }
    return p;
  }

  #next(): string {
    const before = this.#token;
    do {
      TOKEN.lastIndex = this.#end;
      this.#token = TOKEN.exec(this.#source)![1]!;
      this.#end = TOKEN.lastIndex;
    } while (this.#token === '\n' && /^(?:[,?:]|&&|\|\|)$/.test(before));
    return before;
  }

  #skip(tokens: string): string {
    while (this.#token !== '' && tokens.includes(this.#token)) this.#next();
    return this.#token;
  }

  #take(token: string): boolean {
    return this.#token === token && this.#next() === token;
  }

  #expect(token: string): void {
    if (!this.#take(token)) this.#fail();
  }

  #name(): string {
    return NAME.test(this.#token) ? this.#next() : this.#fail();
  }

  #fail(): never {
    const line = this.#source.slice(0, this.#end - 1).split('\n').length;
    throw new ToolError(
      `line ${line}: syntax error at or near ${this.#token.trim() || 'end of line'}`,
      2,
    );
  }

  #nested<T>(parse: () => T): T {
    if (++this.#depth > DEPTH_MAX) throw new NotModelled('a program that nests this deeply');
    const parsed = parse();
    this.#depth--;
    return parsed;
  }

  #block(): Statement {
    this.#expect('{');
    const body: Statement[] = [];
    while (this.#skip(';\n') !== '}') body.push(this.#statement());
    this.#next();
    return { kind: 'block', body };
  }

  #statement(): Statement {
    return this.#nested(() => {
      if (this.#skip('\n') === '{') return this.#block();
      if (this.#take(';')) return NOTHING;
      if (this.#take('for')) return this.#for();
      if (this.#take('while'))
        return { kind: 'loop', test: this.#condition(), body: this.#statement(), step: NOTHING };
      if (this.#take('if')) {
        const [test, yes] = [this.#condition(), this.#statement()];
        this.#skip(';\n');
        return { kind: 'if', test, yes, no: this.#take('else') ? this.#statement() : NOTHING };
      }
      if (this.#take('do')) {
        const body = this.#statement();
        this.#skip(';\n');
        this.#expect('while');
        return { kind: 'loop', test: this.#condition(), body, step: NOTHING, testsLast: true };
      }
      const simple = this.#simple();
      return ENDS_STATEMENT.test(this.#token) ? simple : this.#fail();
    });
  }

  #condition(): Expression {
    this.#expect('(');
    return this.#list(')')[0] ?? this.#fail();
  }

  #for(): Statement {
    this.#expect('(');
    const start = this.#token === ';' ? NOTHING : this.#simple();
    if (start.kind === 'expression' && start.value.kind === 'in' && this.#take(')')) {
      const { name, keys } = start.value;
      return { kind: 'each', place: this.#place(keys[0]!), name, body: this.#statement() };
    }
    this.#expect(';');
    const test = this.#skip('\n') === ';' ? ONE : this.#expression();
    this.#expect(';');
    const step = this.#skip('\n') === ')' ? NOTHING : this.#simple();
    this.#expect(')');
    return { kind: 'block', body: [start, { kind: 'loop', test, step, body: this.#statement() }] };
  }

  #simple(): Statement {
    if (/^printf?$/.test(this.#token)) return this.#print(this.#next() === 'printf');
    if (this.#take('delete'))
      return {
        kind: 'delete',
        name: this.#name(),
        keys: this.#take('[') ? this.#list(']') : undefined,
      };
    if (this.#token === 'nextfile') throw new NotModelled('nextfile');
    for (const kind of ['break', 'continue', 'next', 'exit', 'return'] as const) {
      if (this.#take(kind))
        return { kind, value: ENDS_STATEMENT.test(this.#token) ? undefined : this.#expression() };
    }
    const value = this.#expression();
    const command = value.kind === 'call' && value.name === 'system' && value.args[0];
    return command ? { kind: 'system', value: command } : { kind: 'expression', value };
  }

  #getlinePlace(): Place {
    return NAME.test(this.#token) || this.#token === '$'
      ? this.#place(this.#nested(() => this.#primary()))
      : RECORD;
  }

  #print(formatted: boolean): Statement {
    const redirects = (): boolean => /^(?:>>?|\|)$/.test(this.#token);
    this.#printing = true;
    const given = ENDS_STATEMENT.test(this.#token) || redirects() ? [RECORD] : this.#expressions();
    this.#printing = false;
    const args = given.length === 1 && given[0]!.kind === 'group' ? given[0]!.items : given;
    const print = { kind: 'print', formatted, args } as const;
    return redirects() ? { ...print, redirect: [this.#next(), this.#expression()] } : print;
  }

  #expressions(): readonly Expression[] {
    const items = [this.#expression()];
    while (this.#take(',')) items.push(this.#expression());
    return items;
  }

  #list(close: string): readonly Expression[] {
    const printing = this.#printing;
    this.#printing = false;
    const items = this.#token === close ? [] : this.#expressions();
    this.#printing = printing;
    this.#expect(close);
    return items;
  }

  #place(e: Expression): Place {
    return isPlace(e) ? e : this.#fail();
  }

  #expression(lowest = 0): Expression {
    return this.#nested(() => {
      for (let left = this.#unary(); ;) {
        const token = this.#token;
        if (token === '' || (this.#printing && token === '>')) return left;
        if (token === '|' && !this.#printing && lowest <= CONCATENATION) {
          this.#next();
          this.#expect('getline');
          left = { kind: 'getline', place: this.#getlinePlace(), file: undefined, command: left };
          continue;
        }
        const operator = NAME.test(token) || /^(?:[\d.$("]|\+\+|--|!$)/.test(token) ? '' : token;
        const level = LEVELS.findIndex((l) => l.includes(operator));
        if (level < lowest) return left;
        if (operator !== '') this.#next();
        if (operator === '?') {
          const yes = this.#expression();
          this.#expect(':');
          left = { kind: 'choice', test: left, yes, no: this.#expression() };
        } else if (operator === 'in') {
          left = {
            kind: 'in',
            keys: left.kind === 'group' ? left.items : [left],
            name: this.#name(),
          };
        } else
          left = {
            kind: 'binary',
            operator,
            left,
            right: this.#expression(Math.min(level + 1, POWER)),
          };
      }
    });
  }

  #unary(): Expression {
    if (this.#take('!')) return { kind: 'not', operand: this.#expression(POWER) };
    if (/^[-+]$/.test(this.#token)) {
      return {
        kind: 'binary',
        operator: this.#next(),
        left: { kind: 'literal', value: 0 },
        right: this.#expression(POWER),
      };
    }
    const place = this.#primary();
    if (!isPlace(place)) return place;
    if (/^(?:\+\+|--)$/.test(this.#token))
      return { kind: 'assign', place, operator: this.#next()[0]!, value: ONE, postfix: true };
    if (!/^[-+*/%^]?=$/.test(this.#token)) return place;
    return { kind: 'assign', place, operator: this.#next()[0]!, value: this.#expression() };
  }

  #primary(): Expression {
    const token = this.#token;
    const inner = (): Expression => this.#nested(() => this.#primary());
    if (/^\.?\d/.test(token)) return { kind: 'literal', value: Number(this.#next()) };
    if (/^"./.test(token)) return { kind: 'literal', value: unescaped(this.#next().slice(1, -1)) };
    if (token.startsWith('/')) {
      REGEX.lastIndex = this.#end - token.length;
      const [, source] = REGEX.exec(this.#source) ?? this.#fail();
      this.#end = REGEX.lastIndex;
      this.#next();
      return { kind: 'regex', source: source!.replaceAll('\\/', '/') };
    }
    if (this.#take('$')) return { kind: 'field', index: inner() };
    if (this.#take('('))
      return this.#token === ')' ? this.#fail() : { kind: 'group', items: this.#list(')') };
    if (this.#take('++') || this.#take('--'))
      return { kind: 'assign', place: this.#place(inner()), operator: token[0]!, value: ONE };
    if (this.#take('getline')) {
      const place = this.#getlinePlace();
      return {
        kind: 'getline',
        place,
        file: this.#take('<') ? this.#expression(ADDITION) : undefined,
      };
    }
    const isCall = this.#source[this.#end] === '(' || BUILT_IN.test(token);
    const name = this.#name();
    if (isCall) return { kind: 'call', name, args: this.#take('(') ? this.#list(')') : [] };
    return this.#take('[')
      ? { kind: 'element', name, keys: this.#list(']') }
      : { kind: 'variable', name };
  }
}
