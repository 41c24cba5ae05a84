import { BLOCK_SCALAR, lineParts } from './lineParts.ts';
import { FENCE } from './oddCharacters.ts';
import { BLOCK_FIELD, isDots, marksOmission } from './omissions.ts';
import {
  delimiterOf,
  isCommand,
  isLabel,
  isOfShell,
  isSentence,
  isTableRow,
  withoutLabels,
} from './pastedLines.ts';

/** The sorts of text that are copied along with a manifest. */
export type Pasted = 'fence' | 'label' | 'command' | 'omission' | 'documentEnd';

/** A key, or a list item without one, whose value may go on in the lines that are indented further. */
interface Open {
  readonly column: number;
  readonly key: string;
  value: string;
}

/** A longer line is data. */
const LINE_MAX = 500;

const FIELD = /^(?:- +)?["']?[a-z][\w./-]*["']?:(?: |$)/;
const LIKE_YAML = /^[{[]|^\S+: \S+$|^(?:apiVersion|kind|metadata|spec)(?:\W+\S+|\W*)$/i;
const FIRST_FIELD = /(?:apiVersion|kind): \S+$/;
const LITERAL = new RegExp(String.raw`^(?:[&!]\S* +)*${BLOCK_SCALAR}$`);

/** A shell shows these before each further line of a command. */
const NEXT_PROMPT = /^(?:(?:pipe )?heredoc)?>>?(?: |$)/;
const ECHO_END = /["'] *(?:\| *kubectl |> ).*/;
const HERE_STRING_END = /^["']@/;

/** Dots can be meant as the value of these keys, and of any key in these maps. */
const TEXT_KEY = /^(?:args|command|value|values|description|message|default|enum)$/;
const TEXT_MAP = /^(?:data|stringData|annotations)$/;

/** No value of these keys has a space, so dots below it do not continue it. */
const WORD_KEY = /^(?:apiVersion|kind|name|namespace|app|image|replicas|\w*[pP]ort)$/;

const closes = (quote: string, text: string): boolean =>
  text.replace(quote === '"' ? /\\./g : /''/g, '').includes(quote);

/** Separates a manifest from the text that was copied with it. It needs no parser, and leaves every scalar as it is. */
export class PastedText {
  /** The index of the first line of each sort. */
  readonly found = new Map<Pasted, number>();
  /** What remains of each line. */
  readonly kept: (string | undefined)[] = [];
  readonly #lines: string[];
  #open: Open[] = [];
  /** The keys at the top of the current document, and their column. */
  #topKeys = new Set<string>();
  #margin = Infinity;
  #quote = '';
  #delimiter: string | undefined;
  /** The here-documents that the current block scalar has begun and not ended. */
  #inScript = new Set<string>();
  /** What the line above was, if it was removed. */
  #above: Pasted | undefined;
  #isInProse = false;
  /** The index of a removed line at which another object may begin. */
  #gap = -1;
  /** How far the two searches that look ahead have come, so that neither reads a line twice. */
  #nextEntry = 0;
  #unwrapped = 0;

  constructor(lines: readonly string[]) {
    this.#lines = [...lines];
    for (let at = 0; at < lines.length; at++) this.kept.push(this.#read(at));
  }

  #note(sort: Pasted, at: number): void {
    if (!this.found.has(sort)) this.found.set(sort, at);
  }

  #read(at: number): string | undefined {
    let line = this.#lines[at]!;
    const [indent, text] = [line.search(/\S|$/), line.trim()];
    if (text === '') return line;
    if (this.#quote !== '') {
      if (closes(this.#quote, text)) this.#quote = '';
      return line;
    }
    const last = this.#open.at(-1);
    if (last && indent > last.column && LITERAL.test(last.value)) {
      this.#followScript(text);
      return line;
    }
    const rest = indent <= this.#margin && text.length <= LINE_MAX ? withoutLabels(text) : text;
    if (rest !== text) {
      this.#note('label', at);
      this.#gap = this.#gap < 0 ? at : this.#gap;
      if (rest === '') return undefined;
      this.#lines[at] = line = line.replace(text, () => rest);
    }
    if (rest.startsWith('#')) return line;
    this.#above = rest.length > LINE_MAX ? undefined : this.#sortOf(rest, indent, at);
    if (!this.#above) return this.#keep(line, at);
    this.#note(this.#above, at);
    if (this.#gap < 0) this.#gap = at;
    if (this.#above === 'command') return this.#command(rest, at);
    // The further fields of a list item still need its hyphen.
    const keepsHyphen =
      this.#above === 'omission' && rest.startsWith('- ') && this.#indentAfter(at) > indent;
    return keepsHyphen ? this.#keep(line.replace(rest, '-'), at) : undefined;
  }

  #indentAfter(at: number): number {
    return this.#lines[at + 1]?.search(/\S/) ?? -1;
  }

  #followScript(text: string): void {
    const delimiter = delimiterOf(text);
    if (delimiter !== undefined) this.#inScript.add(delimiter);
    this.#inScript.delete(text);
  }

  #sortOf(text: string, indent: number, at: number): Pasted | undefined {
    if (FENCE.test(text)) return 'fence';
    if (FIELD.test(text) || text.startsWith('---')) return undefined;
    const { key, rest } = lineParts(text);
    if (key === '' && marksOmission(rest) && !/^["']/.test(rest))
      return this.#omission(rest.trim(), indent, at);
    if (indent > this.#margin) return undefined;
    if (this.#inScript.delete(text)) return undefined;
    if (
      text === this.#delimiter ||
      (this.#above === 'command' && (this.#isContinued(at) || isTableRow(text)))
    )
      return 'command';
    // A line of a script may only have lost its indentation.
    const mayBeScript = !this.#above && LITERAL.test(this.#open.at(-1)?.value ?? '');
    if (
      mayBeScript &&
      (this.#inScript.size > 0 || this.#indentAfter(at) > this.#open.at(-1)!.column)
    )
      return undefined;
    if (isLabel(text)) return 'label';
    const isTyped = isCommand(text) && (!mayBeScript || text.includes('kubectl apply'));
    if ((isTyped || isOfShell(text)) && !/^(?:\S+:|-)(?: |$)/.test(text))
      // Removing a command must not remove a manifest in its line.
      return text.replace(FIRST_FIELD, '').includes('apiVersion') ? undefined : 'command';
    this.#isInProse ||= (!mayBeScript || this.#lines[at - 1]!.trim() === '') && isSentence(text);
    return this.#isInProse && !LIKE_YAML.test(text) ? 'label' : undefined;
  }

  #isContinued(at: number): boolean {
    return this.#lines[at - 1]!.trimEnd().endsWith('\\');
  }

  /** Returns whether dots can be meant as a value of the innermost of some keys. */
  #takesText(open: readonly Open[]): boolean {
    const keys = open.map(({ key }) => key).filter((key) => key !== '');
    return TEXT_KEY.test(keys.at(-1) ?? '') || keys.slice(0, -1).some((key) => TEXT_MAP.test(key));
  }

  #omission(text: string, indent: number, at: number): Pasted | undefined {
    if (text === '...' && this.#lines[at]!.startsWith('.')) {
      if (this.#endsDocument(at)) return undefined;
      return this.#open.length > 0 ? 'documentEnd' : 'omission';
    }
    const isItem = this.#lines[at]!.trimStart().startsWith('- ');
    const outer = this.#open.filter(
      ({ column, key }) => column < indent + Number(isItem && key !== ''),
    );
    const owner = outer.at(-1);
    if (isItem) return isDots(text) && !this.#takesText(outer) ? 'omission' : undefined;
    // Among other fields, it cannot be YAML.
    if (!owner || owner !== this.#open.at(-1)) return 'omission';
    if (this.#takesText(outer)) return undefined;
    const isOmitted =
      owner.value === ''
        ? isDots(text) || BLOCK_FIELD.test(owner.key)
        : isDots(text) && WORD_KEY.test(owner.key);
    return isOmitted ? 'omission' : undefined;
  }

  /** Returns whether three dots are YAML's end of a document, which no further field of its object follows. */
  #endsDocument(at: number): boolean {
    this.#nextEntry = Math.max(this.#nextEntry, at + 1);
    for (; this.#nextEntry < this.#lines.length; this.#nextEntry++) {
      const line = this.#lines[this.#nextEntry]!;
      if (line.startsWith('---')) break;
      const { lead, key } = lineParts(line);
      if (key !== '' || lead.includes('-')) return lead === '' && this.#beginsObject(key);
    }
    return true;
  }

  #beginsObject(key: string): boolean {
    return (key === 'apiVersion' || key === 'kind') && this.#topKeys.has(key);
  }

  /** Returns the YAML in a command's own line. */
  #command(text: string, at: number): string | undefined {
    const delimiter = delimiterOf(text);
    if (text === this.#delimiter || delimiter !== undefined) this.#delimiter = delimiter;
    const isEcho = /\becho ["']$/.test(text.replace(FIRST_FIELD, ''));
    if (delimiter !== undefined || isEcho || /@["']$/.test(text))
      this.#unwrap(text, at, delimiter, isEcho);
    const first = FIRST_FIELD.exec(text)?.[0];
    const line = this.#lines[at]!.replace(text, () => first ?? '');
    return first && this.#keep(line, at);
  }

  /** Takes from the lines of a command's input what the shell would, up to its `delimiter` or its closing quote. */
  #unwrap(text: string, at: number, delimiter: string | undefined, isEcho: boolean): void {
    if (at < this.#unwrapped) return;
    const isPrompted = NEXT_PROMPT.test(this.#lines[at + 1] ?? '');
    for (let i = at + 1; i < this.#lines.length; i++) {
      const typed = isPrompted ? this.#lines[i]!.replace(NEXT_PROMPT, '') : this.#lines[i]!;
      const line = text.includes('<<-') ? typed.replace(/^\t+/, '') : typed;
      const end = delimiter === undefined ? line.search(isEcho ? ECHO_END : HERE_STRING_END) : -1;
      const isEnd = end >= 0 || line.trimEnd() === delimiter;
      this.#lines[i] = end > 0 ? line.replace(ECHO_END, '') : line;
      this.#unwrapped = i;
      if (isEnd) break;
    }
  }

  /** Updates the open keys for a YAML line, and returns it without an ellipsis as its value. */
  #keep(line: string, at: number): string {
    const gap = this.#gap;
    this.#gap = -1;
    this.#isInProse = false;
    const { lead, key, rest } = lineParts(line.trimEnd());
    const value = rest.slice(key === '' ? 0 : 1).trim();
    const indent = line.search(/\S/);
    const isNext = indent <= this.#margin && this.#beginsObject(key);
    if (isNext || /^(?:---|\.\.\.)/.test(line)) {
      [this.#open, this.#topKeys, this.#margin] = [[], new Set(), Infinity];
      if (!isNext) return line;
    }
    this.#margin = Math.min(this.#margin, indent);
    const last = this.#open.at(-1);
    const isEntry = key !== '' || lead.includes('-');
    if (last && last.value !== '' && indent > last.column && !isEntry) return line;
    if (isEntry) this.#enter(indent, lead, key, value);
    else if (last?.value === '') last.value = value;
    const [, quote, quoted = ''] =
      /^(?:[&!]\S* +)*(["'])(.*)/.exec(line.slice(line.indexOf(value, lead.length + key.length))) ??
      [];
    if (quote && !closes(quote, quoted)) this.#quote = quote;
    const own = key !== '' && isDots(value) ? this.#withoutDots(line, at) : line;
    // Without the text between them, the second object would overwrite the first.
    if (!isNext || gap < 0) return own;
    const separator = line.endsWith('\r') ? '---\r' : '---';
    if (gap === at) return `${separator}\n${own}`;
    this.kept[gap] = separator;
    return own;
  }

  #enter(indent: number, lead: string, key: string, value: string): void {
    const column = key === '' ? indent : lead.length;
    const isOuter = (one: Open): boolean =>
      one.column < indent + Number(lead.includes('-') && one.key !== '');
    this.#open = [...this.#open.filter(isOuter), { column, key, value }];
    this.#inScript.clear();
    if (column === this.#margin) this.#topKeys.add(key);
  }

  #withoutDots(line: string, at: number): string {
    const own = this.#open.at(-1)!;
    const { key, value } = own;
    if (this.#takesText(this.#open) || !(BLOCK_FIELD.test(key) || /^[[{]/.test(value))) return line;
    this.#note('omission', at);
    own.value = '';
    const start = line.indexOf(value);
    return line.slice(0, start).trimEnd() + line.slice(start + value.length);
  }
}
