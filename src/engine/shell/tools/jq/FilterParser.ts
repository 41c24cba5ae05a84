import { NotModelled, ToolError } from '../../ToolError.ts';
import type { Definition, Filter, Pattern } from './Filter.ts';
import type { Value } from './values.ts';

const TOKEN =
  /(?:\s|#.*)*([.$@]?[A-Za-z_]\w*|(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?|\.\.|\/\/=?|[-+*/%|=!<>]=|[^]?)/y;
const STRING_PART = /((?:[^"\\]|\\[^(])*)("|\\\()/y;
const KEYWORDS = /^(?:then|elif|else|end|as|and|or|catch)$/;
const DEPTH_MAX = 100;

/** Binary operators, from the weakest to the strongest. */
const LEVELS = [
  '|',
  ',',
  '//',
  '= |= += -= *= /= %= //=',
  'or',
  'and',
  '== != < <= > >=',
  '+ -',
  '* / %',
].map((level) => level.split(' '));
const ABOVE_COMMA = 2;

const IDENTITY: Filter = { kind: 'identity' };
const literal = (value: Value): Filter => ({ kind: 'literal', value });
const call = (name: string, ...args: Filter[]): Filter => ({
  kind: 'call',
  name: `${name}/${args.length}`,
  args,
});

function binary(operator: string, left: Filter, right: Filter): Filter {
  if (operator === '|=') return call('_modify', left, right);
  if (operator === '=') return call('_assign', left, right);
  if (!/^[-+*/%]+=$/.test(operator)) return { kind: 'binary', operator, left, right };
  const update = binary(operator.slice(0, -1), IDENTITY, { kind: 'variable', name: '$' });
  return { kind: 'bind', source: right, pattern: '$', body: call('_modify', left, update) };
}

/** Parses a jq program. Throws `ToolError` with jq's exit code for a compile error. */
export class FilterParser {
  /** Functions and variables that the program uses without defining them. */
  readonly free = new Set<string>();
  readonly #source: string;
  readonly #bound: string[] = [];
  #token = '';
  #end = 0;
  #depth = 0;

  constructor(source: string) {
    this.#source = source;
    this.#next();
  }

  program(): Filter {
    const filter = this.#token === '' ? IDENTITY : this.#expression();
    this.#expect('');
    return filter;
  }

  /** Parses a text that consists of definitions. */
  definitions(): readonly Definition[] {
    const all: Definition[] = [];
    while (this.#take('def')) all.push(this.#definition());
    return all;
  }

  #next(): string {
    const before = this.#token;
    TOKEN.lastIndex = this.#end;
    this.#token = TOKEN.exec(this.#source)![1]!;
    this.#end = TOKEN.lastIndex;
    return before;
  }

  #take(token: string): boolean {
    return this.#token === token && this.#next() === token;
  }

  #expect(token: string): void {
    if (!this.#take(token)) this.#fail();
  }

  #word(shape: RegExp): string {
    return shape.test(this.#token) ? this.#next() : this.#fail();
  }

  #fail(): never {
    const lines = this.#source.slice(0, this.#end - this.#token.length).split('\n');
    const what = this.#token === '' ? 'end of file' : `'${this.#token}'`;
    const place = `line ${lines.length}, column ${lines.at(-1)!.length + 1}`;
    throw new ToolError(
      `error: syntax error, unexpected ${what} at <top-level>, ${place}:\n    ${this.#source}\njq: 1 compile error`,
      3,
    );
  }

  #use(name: string): string {
    if (!this.#bound.includes(name)) this.free.add(name);
    return name;
  }

  /** Parses a nested part; names that it binds end with it. */
  #nested<T>(parse: () => T): T {
    if (++this.#depth > DEPTH_MAX) throw new NotModelled('a program that nests this deeply');
    const { length } = this.#bound;
    const parsed = parse();
    this.#bound.length = length;
    this.#depth--;
    return parsed;
  }

  #list<T>(separator: string, close: string, item: (i: number) => T): T[] {
    const items: T[] = [];
    while (!this.#take(close)) {
      items.push(item(items.length));
      if (this.#token !== close) this.#expect(separator);
    }
    return items;
  }

  #until(close: string): Filter {
    const filter = this.#expression();
    this.#expect(close);
    return filter;
  }

  #expression(lowest = 0): Filter {
    for (let left = this.#postfix(); ;) {
      if (lowest <= ABOVE_COMMA && this.#take('as')) return this.#nested(() => this.#bind(left));
      const level = LEVELS.findIndex((l) => l.includes(this.#token));
      if (level < lowest) return left;
      left = binary(this.#next(), left, this.#expression(level + 1));
    }
  }

  #bind(source: Filter): Filter {
    const pattern = this.#pattern(0);
    if (this.#token === '?') throw new NotModelled('the operator ?//');
    this.#expect('|');
    return { kind: 'bind', source, pattern, body: this.#expression() };
  }

  #pattern(depth: number): Pattern {
    if (depth > DEPTH_MAX) this.#fail();
    if (this.#take('['))
      return this.#list(',', ']', (i) => [literal(i), this.#pattern(depth + 1)] as const);
    if (this.#take('{')) {
      return this.#list(',', '}', () => {
        const isVariable = this.#token.startsWith('$');
        const key = isVariable ? literal(this.#token.slice(1)) : this.#key();
        if (!isVariable) this.#expect(':');
        return [key, this.#pattern(depth + 1)] as const;
      });
    }
    this.#bound.push(this.#token);
    return this.#word(/^\$\w/);
  }

  #postfix(): Filter {
    let target = this.#nested(() => this.#term());
    for (let isSuffix = false; ; isSuffix = true) {
      if (/^\.[A-Za-z_]/.test(this.#token)) {
        target = { kind: 'index', target, key: literal(this.#next().slice(1)) };
      } else if (this.#take('.')) {
        if (this.#token === '"')
          target = { kind: 'index', target, key: this.#nested(() => this.#string()) };
        else if (isSuffix && this.#token !== '[') this.#fail();
      } else if (this.#take('[')) target = this.#nested(() => this.#brackets(target));
      else if (!this.#take('?')) return target;
      else if (isSuffix && 'target' in target) target = { ...target, optional: true };
      else target = { kind: 'try', body: target, handler: call('empty') };
    }
  }

  #brackets(target: Filter): Filter {
    if (this.#take(']')) return { kind: 'iterate', target };
    const start = this.#token === ':' ? literal(null) : this.#expression();
    if (this.#take(']')) return { kind: 'index', target, key: start };
    this.#expect(':');
    const end = this.#take(']') ? literal(null) : this.#until(']');
    return {
      kind: 'index',
      target,
      key: call('_object', literal('start'), start, literal('end'), end),
    };
  }

  #term(): Filter {
    const token = this.#token;
    if (/^\.?\d/.test(token)) return literal(Number(this.#next()));
    if (this.#take('..')) return call('recurse');
    if (token.startsWith('.')) return IDENTITY;
    if (token === '"') return this.#string();
    if (/^\$\w/.test(token)) return { kind: 'variable', name: this.#use(this.#next()) };
    if (/^@\w/.test(token)) {
      this.#use(`${this.#next()}/0`);
      return this.#token === '"' ? this.#string(token) : call(token);
    }
    if (this.#take('-')) return binary('-', literal(0), this.#postfix());
    if (this.#take('(')) return this.#until(')');
    if (this.#take('['))
      return this.#take(']') ? literal([]) : { kind: 'array', body: this.#until(']') };
    if (this.#take('{'))
      return call('_object', ...this.#list(',', '}', () => this.#entry()).flat());
    return KEYWORDS.test(token) ? this.#fail() : this.#named(this.#word(/^\w/));
  }

  #named(word: string): Filter {
    switch (word) {
      case 'null':
      case 'true':
      case 'false':
        return literal(word === 'null' ? null : word === 'true');
      case 'if':
        return this.#if();
      case 'try':
        return {
          kind: 'try',
          body: this.#postfix(),
          handler: this.#take('catch') ? this.#postfix() : call('empty'),
        };
      case 'reduce':
      case 'foreach':
        return this.#fold(word === 'foreach');
      case 'def':
        return { kind: 'define', definition: this.#definition(), body: this.#expression() };
      case 'label': {
        const name = `label ${this.#word(/^\$\w/)}`;
        this.#bound.push(name);
        this.#expect('|');
        return { kind: 'label', name, body: this.#expression() };
      }
      case 'break':
        return { kind: 'break', name: this.#use(`label ${this.#word(/^\$\w/)}`) };
      case 'import':
      case 'include':
        throw new NotModelled('modules');
      default: {
        const args = this.#take('(') ? this.#list(';', ')', () => this.#expression()) : [];
        return { kind: 'call', name: this.#use(`${word}/${args.length}`), args };
      }
    }
  }

  #if(): Filter {
    const head = { kind: 'if', test: this.#until('then'), yes: this.#expression() } as const;
    if (this.#take('elif')) return { ...head, no: this.#nested(() => this.#if()) };
    if (this.#take('else')) return { ...head, no: this.#until('end') };
    this.#expect('end');
    return { ...head, no: IDENTITY };
  }

  #fold(emitsEach: boolean): Filter {
    const source = this.#expression(ABOVE_COMMA + 1);
    this.#expect('as');
    const pattern = this.#pattern(0);
    this.#expect('(');
    const fold = {
      kind: 'fold',
      source,
      pattern,
      start: this.#until(';'),
      update: this.#expression(),
    } as const;
    if (emitsEach && this.#take(';')) return { ...fold, extract: this.#until(')') };
    this.#expect(')');
    return emitsEach ? { ...fold, extract: IDENTITY } : fold;
  }

  #definition(): Definition {
    const word = this.#word(/^\w/);
    const words = this.#take('(') ? this.#list(';', ')', () => this.#word(/^\$?\w/)) : [];
    const name = `${word}/${words.length}`;
    const params = words.map((w) => `${w.replace('$', '')}/0`);
    this.#expect(':');
    this.#bound.push(name);
    let body = this.#nested(() => {
      this.#bound.push(...words, ...params);
      return this.#until(';');
    });
    for (const pattern of words.filter((w) => w.startsWith('$')).reverse()) {
      body = { kind: 'bind', source: call(pattern.slice(1)), pattern, body };
    }
    return { name, params, body };
  }

  #key(): Filter {
    if (/^[A-Za-z_]/.test(this.#token)) return literal(this.#next());
    return /^["($@]/.test(this.#token) ? this.#term() : this.#fail();
  }

  #entry(): readonly [key: Filter, value: Filter] {
    const key = this.#key();
    if (this.#take(':')) {
      let value = this.#expression(ABOVE_COMMA);
      while (this.#take('|')) value = binary('|', value, this.#expression(ABOVE_COMMA));
      return [key, value];
    }
    if (key.kind === 'variable') return [literal(key.name.slice(1)), key];
    return [key, { kind: 'index', target: IDENTITY, key }];
  }

  /** Parses the string that follows the current token, an opening quote. */
  #string(format = 'tostring'): Filter {
    const parts: Filter[] = [];
    for (;;) {
      STRING_PART.lastIndex = this.#end;
      const [all, text, close] = STRING_PART.exec(this.#source) ?? this.#fail();
      try {
        parts.push(
          literal(
            JSON.parse(`"${text!.replaceAll('\n', '\\n').replaceAll('\t', '\\t')}"`) as string,
          ),
        );
      } catch {
        this.#fail();
      }
      this.#end += all.length;
      this.#next();
      if (close === '"') return parts.reduce((a, b) => binary('+', a, b));
      parts.push(binary('|', this.#expression(), call(format)));
      if (this.#token !== ')') this.#fail();
    }
  }
}
