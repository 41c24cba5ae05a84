import { DEPTH_MAX } from '../depth.ts';
import { goQuote, goUnquote } from '../goQuote.ts';
import type { Piece, Token } from './lexTemplate.ts';
import { lexTemplate } from './lexTemplate.ts';
import { Int, TemplateLimit } from './templateValues.ts';

/** A part of a template's source. `text` is how error messages write it. */
export interface Place {
  readonly pos: number;
  readonly text: string;
}

/** A value in a command. */
export type Operand = Place &
  (
    | { readonly type: 'literal'; readonly value: unknown }
    | { readonly type: 'dot' }
    | { readonly type: 'function'; readonly name: string }
    | { readonly type: 'variable'; readonly name: string }
    | { readonly type: 'pipe'; readonly pipe: Pipe }
    /** Names below `base`, or below the dot. */
    | { readonly type: 'fields'; readonly base?: Operand; readonly names: readonly string[] }
  );

/** A function with its arguments, or a single value. */
export interface Command extends Place {
  readonly operands: readonly Operand[];
}

/** Commands, each of which gets the value of the one before. */
export interface Pipe {
  readonly variables: readonly string[];
  /** `:=`, not `=`. */
  readonly declares: boolean;
  readonly commands: readonly Command[];
}

/** A part that holds others, until `{{end}}`. */
export interface Control {
  readonly type: 'if' | 'with' | 'range';
  readonly pipe: Pipe;
  readonly body: readonly Part[];
  /** After `{{else}}`. */
  readonly otherwise: readonly Part[];
}

/** A part of a template. */
export type Part =
  | { readonly type: 'text'; readonly text: string }
  | { readonly type: 'action'; readonly pipe: Pipe }
  | { readonly type: 'break' | 'continue' }
  | (Place & { readonly type: 'template'; readonly name: string; readonly pipe?: Pipe })
  | Control;

/** An error in a template and its position. */
export class TemplateMistake extends Error {
  readonly pos: number;
  /** For a malformed token, where its action begins. */
  readonly actionPos: number;

  constructor(message: string, pos: number, actionPos = pos) {
    super(message);
    this.pos = pos;
    this.actionPos = actionPos;
  }
}

/** Returns whether a template has only white space. Such a one replaces no other of its name. */
export function isBlank(parts: readonly Part[]): boolean {
  return parts.every((p) => p.type === 'text' && p.text.trim() === '');
}

/** Returns a template and those that it defines, by name. Models: text/template/parse parse.go */
export function parseTemplate(
  source: string,
  name: string,
  isFunction: (name: string) => boolean,
): ReadonlyMap<string, readonly Part[]> {
  return new Parser(source, isFunction).all(name);
}

const KEYWORD = /^(?:block|break|continue|define|else|end|if|range|template|with)$/;

/** What ended a list of parts. */
interface Ending {
  readonly word: 'end' | 'else' | 'EOF';
  readonly pos: number;
}

const endingText = ({ word }: Ending): string => (word === 'EOF' ? word : `{{${word}}}`);

function unexpected({ type, text, pos }: Token, context: string): TemplateMistake {
  const isKeyword = type === 'dot' || text === 'nil' || KEYWORD.test(text);
  const quoted = text.length > 10 ? `${goQuote(text.slice(0, 10))}...` : goQuote(text);
  return new TemplateMistake(`unexpected ${isKeyword ? `<${text}>` : quoted} in ${context}`, pos);
}

function pipeText({ variables, declares, commands }: Pipe): string {
  const head = variables.length > 0 ? `${variables.join(', ')} ${declares ? ':=' : '='} ` : '';
  return head + commands.map((c) => c.text).join(' | ');
}

class Parser {
  readonly #pieces: readonly Piece[];
  readonly #length: number;
  readonly #isFunction: (name: string) => boolean;
  readonly #defined = new Map<string, readonly Part[]>();
  #nextPiece = 0;
  /** The tokens of the current action. */
  #tokens: readonly Token[] = [];
  #nextToken = 0;
  #variables = ['$'];
  #loops = 0;
  #depth = 0;

  constructor(source: string, isFunction: (name: string) => boolean) {
    this.#pieces = lexTemplate(source);
    this.#length = source.length;
    this.#isFunction = isFunction;
  }

  all(name: string): ReadonlyMap<string, readonly Part[]> {
    const { parts, ending } = this.#list();
    if (ending.word !== 'EOF')
      throw new TemplateMistake(`unexpected ${endingText(ending)}`, ending.pos);
    this.#define(name, parts, ending.pos);
    return this.#defined;
  }

  #peek(): Token {
    const token = this.#tokens[this.#nextToken]!;
    if (token.type !== 'error') return token;
    throw new TemplateMistake(token.text, token.pos, this.#tokens[0]!.pos);
  }

  #next(): Token {
    const token = this.#peek();
    this.#nextToken++;
    return token;
  }

  #takes(text: string): boolean {
    const found = this.#peek().text === text;
    if (found) this.#nextToken++;
    return found;
  }

  #close(context: string): void {
    if (!this.#takes('}}')) throw unexpected(this.#peek(), context);
  }

  #nested<T>(parse: () => T): T {
    if (++this.#depth > DEPTH_MAX)
      throw new TemplateLimit(`a template with more than ${DEPTH_MAX} levels`);
    const result = parse();
    this.#depth--;
    return result;
  }

  #list(): { readonly parts: readonly Part[]; readonly ending: Ending } {
    const parts: Part[] = [];
    for (;;) {
      const piece = this.#pieces[this.#nextPiece++];
      if (!piece) return { parts, ending: { word: 'EOF', pos: this.#length } };
      if (piece.type === 'text') {
        parts.push(piece);
        continue;
      }
      [this.#tokens, this.#nextToken] = [piece.tokens, 0];
      const { text: word, pos } = this.#peek();
      if (word === 'end' || word === 'else') {
        this.#next();
        if (word === 'end' || !/^(?:if|with)$/.test(this.#peek().text)) this.#close(word);
        return { parts, ending: { word, pos } };
      }
      if (this.#depth === 0 && this.#takes('define')) {
        const name = this.#name('define clause');
        this.#close('define clause');
        this.#definition(name, 'define clause');
      } else parts.push(this.#part());
    }
  }

  #part(): Part {
    const { text: word, pos } = this.#peek();
    if (word === 'define' || !KEYWORD.test(word))
      return { type: 'action', pipe: this.#pipe('command', '}}') };
    this.#next();
    if (word === 'template' || word === 'block') return this.#call(word);
    if (word !== 'break' && word !== 'continue') return this.#control(word as Control['type']);
    this.#close(`{{${word}}}`);
    if (this.#loops > 0) return { type: word };
    throw new TemplateMistake(`{{${word}}} outside {{range}}`, pos);
  }

  #name(context: string): string {
    const token = this.#next();
    if (token.type !== 'string') throw unexpected(token, context);
    return unquoted(token);
  }

  #call(word: 'template' | 'block'): Part {
    const [context, { pos }] = [`${word} clause`, this.#peek()];
    const name = this.#name(context);
    const pipe = word === 'template' && this.#takes('}}') ? undefined : this.#pipe(context, '}}');
    if (word === 'block') this.#definition(name, context);
    const text = `{{template ${goQuote(name)}${pipe ? ` ${pipeText(pipe)}` : ''}}}`;
    return { type: 'template', name, pos, text, ...(pipe && { pipe }) };
  }

  #definition(name: string, context: string): void {
    const outer = [this.#variables, this.#loops] as const;
    [this.#variables, this.#loops] = [['$'], 0];
    const { parts, ending } = this.#body();
    [this.#variables, this.#loops] = outer;
    if (ending.word === 'else')
      throw new TemplateMistake(`unexpected {{else}} in ${context}`, ending.pos);
    this.#define(name, parts, ending.pos);
  }

  #define(name: string, parts: readonly Part[], pos: number): void {
    if (isBlank(this.#defined.get(name) ?? [])) this.#defined.set(name, parts);
    else if (!isBlank(parts))
      throw new TemplateMistake(`template: multiple definition of template ${goQuote(name)}`, pos);
  }

  /** Parses parts up to `{{end}}` or `{{else}}`. */
  #body(): { readonly parts: readonly Part[]; readonly ending: Ending } {
    const list = this.#nested(() => this.#list());
    if (list.ending.word === 'EOF') throw new TemplateMistake('unexpected EOF', list.ending.pos);
    return list;
  }

  #control(type: Control['type']): Part {
    const known = this.#variables.length;
    const pipe = this.#pipe(type, '}}');
    if (type === 'range') this.#loops++;
    const { parts: body, ending } = this.#body();
    if (type === 'range') this.#loops--;
    const otherwise = ending.word === 'end' ? [] : this.#otherwise(type);
    this.#variables.length = known;
    return { type, pipe, body, otherwise };
  }

  #otherwise(type: Control['type']): readonly Part[] {
    if (this.#nextToken < this.#tokens.length) {
      if (!this.#takes(type)) throw unexpected(this.#peek(), 'input');
      return [this.#nested(() => this.#control(type))];
    }
    const { parts, ending } = this.#body();
    if (ending.word === 'end') return parts;
    throw new TemplateMistake('expected end; found {{else}}', ending.pos);
  }

  /** Parses `$a :=` or `$a, $b =`, if the next tokens are such. */
  #assignment(context: string): Pick<Pipe, 'variables' | 'declares'> {
    const variables: string[] = [];
    while (this.#peek().type === 'variable') {
      const sign = this.#tokens[this.#nextToken + 1]!;
      if (!/^(?::?=|,)$/.test(sign.text)) break;
      variables.push(this.#next().text);
      this.#variables.push(variables.at(-1)!);
      if (this.#next().text !== ',') return { variables, declares: sign.text === ':=' };
      if (context !== 'range' || variables.length > 1)
        throw new TemplateMistake(`too many declarations in ${context}`, sign.pos);
      if (this.#peek().type !== 'variable')
        throw new TemplateMistake('range can only initialize variables', sign.pos);
    }
    return { variables, declares: true };
  }

  #pipe(context: string, end: '}}' | ')'): Pipe {
    const assignment = this.#assignment(context);
    const commands: Command[] = [];
    for (let w = this.#peek(); w.text !== end; w = this.#peek()) {
      if (!beginsOperand(w)) throw unexpected(w, context);
      commands.push(this.#command());
    }
    const { pos } = this.#next();
    if (commands.length === 0) throw new TemplateMistake(`missing value for ${context}`, pos);
    const stage = commands.findIndex(
      (c, i) => i > 0 && /^(?:literal|dot)$/.test(c.operands[0]!.type),
    );
    if (stage < 0) return { ...assignment, commands };
    throw new TemplateMistake(`non executable command in pipeline stage ${stage + 1}`, pos);
  }

  #command(): Command {
    const operands = [this.#operand()];
    for (let w = this.#peek(); w.text !== '}}' && w.text !== ')'; w = this.#peek()) {
      if (this.#takes('|')) break;
      if (w.joined || !beginsOperand(w)) throw unexpected(w, 'operand');
      operands.push(this.#operand());
    }
    const text = operands.map((o) => (o.type === 'pipe' ? `(${o.text})` : o.text)).join(' ');
    return { operands, text, pos: operands[0]!.pos };
  }

  #operand(): Operand {
    const base = this.#term();
    const { pos } = this.#peek();
    const names: string[] = [];
    while (this.#peek().type === 'field' && this.#peek().joined)
      names.push(this.#next().text.slice(1));
    if (names.length === 0) return base;
    if (base.type === 'literal' || base.type === 'dot')
      throw new TemplateMistake(`unexpected . after term ${goQuote(base.text)}`, pos);
    const text = `${base.type === 'pipe' ? `(${base.text})` : base.text}.${names.join('.')}`;
    if (base.type === 'fields') return { ...base, pos, text, names: [...base.names, ...names] };
    return { type: 'fields', pos, text, base, names };
  }

  #term(): Operand {
    const w = this.#next();
    const { pos, text } = w;
    switch (w.type) {
      case 'field':
        return { type: 'fields', pos, text, names: [text.slice(1)] };
      case 'dot':
        return { type: 'dot', pos, text };
      case 'variable':
        if (this.#variables.includes(text)) return { type: 'variable', pos, text, name: text };
        throw new TemplateMistake(`undefined variable ${goQuote(text)}`, pos);
      case 'string':
        return { type: 'literal', pos, text, value: unquoted(w) };
      case 'number':
        return { type: 'literal', pos, text, value: numberOf(w) };
      case 'word':
        return this.#word(w);
      default: {
        const start = this.#peek().pos;
        const pipe = this.#nested(() => this.#pipe('parenthesized pipeline', ')'));
        return { type: 'pipe', pos: start, text: pipeText(pipe), pipe };
      }
    }
  }

  #word({ text, pos }: Token): Operand {
    if (text === 'true' || text === 'false') {
      return { type: 'literal', pos, text, value: text === 'true' };
    }
    if (text === 'nil') return { type: 'literal', pos, text, value: undefined };
    if (this.#isFunction(text)) return { type: 'function', pos, text, name: text };
    throw new TemplateMistake(`function ${goQuote(text)} not defined`, pos);
  }
}

function beginsOperand({ type, text }: Token): boolean {
  return type === 'sign' ? text === '(' : !KEYWORD.test(text);
}

function unquoted({ text, pos }: Token): string {
  const value = goUnquote(text);
  if (value === undefined) throw new TemplateMistake('invalid syntax', pos);
  return value;
}

/** A number with a point or an exponent is a float64; other numbers and characters are ints. */
function numberOf(token: Token): number | Int {
  const { text, pos } = token;
  if (text.startsWith("'")) {
    const [c, ...more] = unquoted(token);
    if (c !== undefined && more.length === 0) return new Int(c.codePointAt(0)!);
    throw new TemplateMistake(`malformed character constant: ${text}`, pos);
  }
  const digits = text.replace(/^[+-]|_/g, '').replace(/^0(?=[0-7]+$)/, '0o');
  const [, whole, fraction = '', power] =
    /^0x([\da-f]*)(?:\.([\da-f]*))?p([+-]?\d+)$/i.exec(digits) ?? [];
  if (power !== undefined) {
    const size = parseInt(`0${whole}${fraction}`, 16) * 2 ** (Number(power) - 4 * fraction.length);
    return text.startsWith('-') ? -size : size;
  }
  if (/^(?:0|[1-9]\d*|0x[\da-f]+|0o[0-7]+|0b[01]+)$/i.test(digits)) {
    const value = text.startsWith('-') ? -BigInt(digits) : BigInt(digits);
    if (value === BigInt.asIntN(64, value)) return new Int(value);
  } else if (/[.e]/i.test(digits) && Number.isFinite(Number(digits)))
    return text.startsWith('-') ? -Number(digits) : Number(digits);
  const what = /^\d+$/.test(digits) ? 'integer overflow' : 'illegal number syntax';
  throw new TemplateMistake(`${what}: ${goQuote(text)}`, pos);
}
