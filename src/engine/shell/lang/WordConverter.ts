import type * as bash from 'unbash';
import type { Assignment, Command, Parameter, Part, Word } from './syntax.ts';

/** Conversions that need the parser again. */
export interface NestedParser {
  script(script: bash.ParsedScript | undefined): Command;
  /** Parses text in which only `$` and backticks are special. */
  template(text: string): Word;
}

/** Returns a literal part. */
export function textPart(text: string, quoted: boolean): Part {
  return { kind: 'text', text, quoted };
}

/** Splits unquoted source text at backslashes, which quote one character. */
function unquotedParts(source: string): Word {
  return source
    .split(/\\([^])/)
    .flatMap((text, i) => (text === (i % 2 === 1 ? '\n' : '') ? [] : textPart(text, i % 2 === 1)));
}

/** Joins neighbouring literal parts. */
export function joinText(parts: Word): Word {
  const joined: Part[] = [];
  for (const part of parts) {
    const last = joined.at(-1);
    if (part.kind === 'text' && last?.kind === 'text' && last.quoted === part.quoted) {
      joined[joined.length - 1] = textPart(last.text + part.text, part.quoted);
    } else joined.push(part);
  }
  return joined;
}

/** Reads `[key]=value` in an array. */
function arrayElement(word: Word): { readonly key?: Word; readonly value: Word } {
  const texts = word.map((p) => (p.kind === 'text' && !p.quoted ? p.text : ''));
  const at = texts.findIndex((text) => text.includes(']='));
  if (at < 0 || !texts[0]!.startsWith('[')) return { value: word };
  texts[0] = texts[0]!.slice(1);
  const [before = '', ...after] = texts[at]!.split(']=');
  const head = word.with(0, textPart(texts[0], false)).slice(0, at);
  return {
    key: [...head, textPart(before, false)],
    value: [textPart(after.join(']='), false), ...word.slice(at + 1)],
  };
}

/** Converts unbash's words to plain data. */
export class WordConverter {
  readonly #nested: NestedParser;

  constructor(nested: NestedParser) {
    this.#nested = nested;
  }

  /** Converts a word. `quoted`: it is inside double quotes. */
  word(word: bash.Word | undefined, quoted = false): Word {
    if (!word) return [];
    if (word.parts) return joinText(this.#parts(word.parts, quoted));
    return quoted ? [textPart(word.value, true)] : unquotedParts(word.text);
  }

  /** Converts an assignment. */
  assignment({ name, append, index, value }: bash.Assignment): Assignment {
    const target = { name, append, index: index && this.word(index) };
    if (value.type === 'Word') return { ...target, value: this.word(value) };
    return { ...target, elements: value.elements.map((e) => arrayElement(this.word(e))) };
  }

  /** Converts the body of a here-document. */
  hereDocument({ body, delimiter, operator }: bash.HereDoc): Word {
    const literal = (source: string, isFirst: boolean): Part => {
      const tabs = isFirst ? /(^|\n)\t+/g : /(\n)\t+/g;
      const text = operator === '<<-' ? source.replace(tabs, '$1') : source;
      return textPart(delimiter?.quoted ? text : text.replace(/\\(?:([$`\\])|\n)/g, '$1'), true);
    };
    if (!body.parts) return [literal(body.text, true)];
    return body.parts.flatMap((p, i) =>
      p.type === 'Literal' ? literal(p.text, i === 0) : this.#part(p, true),
    );
  }

  #parts(parts: readonly bash.WordPart[], quoted: boolean): Word {
    return parts.flatMap((p) => this.#part(p, quoted));
  }

  #part(p: bash.WordPart, quoted: boolean): Part | Word {
    switch (p.type) {
      case 'Literal':
        return quoted ? textPart(p.value, true) : unquotedParts(p.text);
      case 'SingleQuoted':
      case 'AnsiCQuoted':
        return textPart(p.value, true);
      case 'DoubleQuoted':
      case 'LocaleString':
        return p.parts.length > 0 ? this.#parts(p.parts, true) : textPart('', true);
      case 'SimpleExpansion':
        return { kind: 'parameter', quoted, name: p.text.slice(1) };
      case 'ParameterExpansion':
        return this.#parameter(p, quoted);
      case 'CommandExpansion':
        if (p.text.startsWith('${')) {
          return { kind: 'parameter', quoted, name: p.text, operator: 'bad' };
        }
        return { kind: 'command', quoted, body: this.#nested.script(p.script) };
      case 'ProcessSubstitution':
        return { kind: 'process', writes: p.operator === '>', body: this.#nested.script(p.script) };
      case 'ArithmeticExpansion': {
        const inside = p.text.startsWith('$[') ? p.text.slice(2, -1) : p.text.slice(3, -2);
        return { kind: 'arithmetic', quoted, word: this.#nested.template(inside) };
      }
      default: {
        if (!p.parts) return quoted ? textPart(p.text, true) : unquotedParts(p.text);
        const open = textPart(p.text.slice(0, p.type === 'ExtendedGlob' ? 2 : 1), quoted);
        return [open, ...this.#parts(p.parts, quoted), textPart(p.text.slice(-1), quoted)];
      }
    }
  }

  #parameter(p: bash.ParameterExpansionPart, quoted: boolean): Parameter {
    const { operation: o, prefix, parameter: name } = p;
    const index = p.index && this.word(p.index);
    const plain: Parameter = { kind: 'parameter', quoted, name, prefix, index };
    if (o?.type === 'Unknown' || !/^(\w+|[-@*#?$!])$/.test(name)) {
      return { ...plain, name: p.text, operator: 'bad' };
    }
    if (!o) return plain;
    if (o.type === 'Names') return { ...plain, operator: 'names' };
    let words: readonly (bash.Word | undefined)[];
    if (o.type === 'Replace') words = [o.pattern, o.replacement];
    else if (o.type === 'Slice') words = o.length ? [o.offset, o.length] : [o.offset];
    else words = [o.operand];
    const operands = words.map((w) => this.word(w, quoted && o.type === 'Default'));
    return { ...plain, operator: o.operator, operands };
  }
}
