/** The result of a key press. */
export type EditResult =
  | { readonly did: 'edit' }
  | { readonly did: 'nothing' }
  | { readonly did: 'enter'; readonly line: string }
  | { readonly did: 'cancel' }
  | { readonly did: 'end' }
  | { readonly did: 'clear' }
  | { readonly did: 'complete' };

const EDIT: EditResult = { did: 'edit' };
const NOTHING: EditResult = { did: 'nothing' };

/** The words of a command, with their quotes. */
const WORDS = /(?:\\.|'[^']*'|"(?:\\.|[^"\\])*"|[^\s|;&<>])+/g;

/** A line being typed: its characters, the cursor, the history it may come from. */
export class LineEditor {
  readonly #readHistory: () => readonly string[];
  #chars: string[] = [];
  #cursor = 0;
  /** Index in the history; undefined for the line being typed, during which the history can grow. */
  #recalled: number | undefined;
  #draft = '';
  #search: string | undefined;
  /** What Ctrl+Y inserts. */
  #cutText = '';
  /** Counts the keys, because a cut or Alt+. that follows another continues it. */
  #presses = 0;
  #cutAt = -1;
  #argument = { at: -1, back: 0, length: 0 };

  constructor(readHistory: () => readonly string[]) {
    this.#readHistory = readHistory;
  }

  get #history(): readonly string[] {
    return this.#readHistory();
  }

  get #place(): number {
    return Math.min(this.#recalled ?? Infinity, this.#history.length);
  }

  get text(): string {
    return this.#chars.join('');
  }

  /** The text before the cursor. */
  get before(): string {
    return this.#chars.slice(0, this.#cursor).join('');
  }

  /** What is being searched for in the history; undefined when nothing is. */
  get search(): string | undefined {
    return this.#search;
  }

  /** Handles one key: a character or what a terminal sends for a key. */
  key(key: string): EditResult {
    this.#presses++;
    if (this.#search !== undefined) {
      const found = this.#searchKey(key);
      if (found) return found;
    }
    switch (key) {
      case '\r':
      case '\n':
        return { did: 'enter', line: this.text };
      case '\t':
        return { did: 'complete' };
      case '\x03':
        return { did: 'cancel' };
      case '\x04':
        return this.#chars.length === 0 ? { did: 'end' } : this.#delete(this.#cursor, 1);
      case '\x0c':
        return { did: 'clear' };
      case '\x12':
        this.#search = '';
        return EDIT;
      case '\x19':
        this.insert(this.#cutText);
        return EDIT;
      case '\x1b.':
        return this.#insertLastArgument();
      default:
        return this.#move(key) ?? this.#erase(key) ?? this.#insert(key);
    }
  }

  /** Puts text at the cursor. */
  insert(text: string): void {
    const chars = Array.from(text);
    this.#chars.splice(this.#cursor, 0, ...chars);
    this.#cursor += chars.length;
    this.#presses++;
  }

  /** Returns the line and begins a new one. */
  take(): string {
    const { text } = this;
    this.#replace('');
    this.#recalled = undefined;
    this.#search = undefined;
    return text;
  }

  #insertLastArgument(): EditResult {
    const isRepeated = this.#argument.at === this.#presses - 1;
    const { back, length } = isRepeated ? this.#argument : { back: 0, length: 0 };
    const word =
      this.#history
        .at(-back - 1)
        ?.match(WORDS)
        ?.at(-1) ?? '';
    this.#delete(this.#cursor - length, length);
    this.insert(word);
    this.#argument = { at: this.#presses, back: back + 1, length: Array.from(word).length };
    return EDIT;
  }

  #insert(key: string): EditResult {
    if (key.startsWith('\x1b') || key < ' ') return NOTHING;
    this.insert(key);
    return EDIT;
  }

  #move(key: string): EditResult | undefined {
    switch (key) {
      case '\x1b[D':
      case '\x02':
        return this.#to(this.#cursor - 1);
      case '\x1b[C':
      case '\x06':
        return this.#to(this.#cursor + 1);
      case '\x1b[H':
      case '\x1bOH':
      case '\x01':
        return this.#to(0);
      case '\x1b[F':
      case '\x1bOF':
      case '\x05':
        return this.#to(this.#chars.length);
      case '\x1bb':
      case '\x1b[1;5D':
        return this.#to(this.#wordStart());
      case '\x1bf':
      case '\x1b[1;5C':
        return this.#to(this.#wordEnd());
      case '\x1b[A':
      case '\x10':
        return this.#recall(this.#place - 1);
      case '\x1b[B':
      case '\x0e':
        return this.#recall(this.#place + 1);
      default:
        return undefined;
    }
  }

  #erase(key: string): EditResult | undefined {
    switch (key) {
      case '\x7f':
      case '\b':
        return this.#delete(this.#cursor - 1, 1);
      case '\x1b[3~':
        return this.#delete(this.#cursor, 1);
      case '\x15':
        return this.#cut(0, this.#cursor);
      case '\x0b':
        return this.#cut(this.#cursor, this.#chars.length);
      case '\x17':
      case '\x1b\x7f':
        return this.#cut(this.#wordStart(), this.#cursor);
      default:
        return undefined;
    }
  }

  #to(cursor: number): EditResult {
    this.#cursor = Math.max(0, Math.min(this.#chars.length, cursor));
    return EDIT;
  }

  #delete(from: number, count: number): EditResult {
    if (from < 0) return NOTHING;
    this.#chars.splice(from, count);
    return this.#to(from);
  }

  #cut(from: number, to: number): EditResult {
    if (from === to) return NOTHING;
    const text = this.#chars.slice(from, to).join('');
    const earlier = this.#cutAt === this.#presses - 1 ? this.#cutText : '';
    this.#cutText = from < this.#cursor ? text + earlier : earlier + text;
    this.#cutAt = this.#presses;
    return this.#delete(from, to - from);
  }

  #wordStart(): number {
    let i = this.#cursor;
    while (i > 0 && this.#chars[i - 1] === ' ') i--;
    while (i > 0 && this.#chars[i - 1] !== ' ') i--;
    return i;
  }

  #wordEnd(): number {
    let i = this.#cursor;
    while (i < this.#chars.length && this.#chars[i] === ' ') i++;
    while (i < this.#chars.length && this.#chars[i] !== ' ') i++;
    return i;
  }

  #recall(place: number): EditResult {
    if (place < 0 || place > this.#history.length) return NOTHING;
    if (this.#place === this.#history.length) this.#draft = this.text;
    this.#recalled = place < this.#history.length ? place : undefined;
    this.#replace(this.#history[place] ?? this.#draft);
    return EDIT;
  }

  #replace(text: string): void {
    this.#chars = Array.from(text);
    this.#cursor = this.#chars.length;
  }

  /** Handles a key during a search. Returns undefined if it ends the search and acts normally. */
  #searchKey(key: string): EditResult | undefined {
    const search = this.#search!;
    if (key === '\x12') return this.#find(search, this.#place - 1);
    if (key === '\x7f' || key === '\b')
      return this.#find(search.slice(0, -1), this.#history.length);
    if (key === '\x03') {
      this.take();
      return EDIT;
    }
    if (key >= ' ' && !key.startsWith('\x1b')) return this.#find(search + key, this.#place);
    this.#search = undefined;
    return undefined;
  }

  #find(search: string, from: number): EditResult {
    this.#search = search;
    for (let i = Math.min(from, this.#history.length - 1); i >= 0; i--) {
      if (!this.#history[i]!.includes(search)) continue;
      this.#recalled = i;
      this.#replace(this.#history[i]!);
      return EDIT;
    }
    return EDIT;
  }
}

/** Splits a chunk of terminal input into characters and escape sequences. */
export function splitKeys(data: string): readonly string[] {
  // oxlint-disable-next-line no-control-regex -- keys are control characters
  return data.match(/\x1b\[[0-9;]*[A-Za-z~]|\x1bO[A-Z]|\x1b[bf.\x7f]|\r\n|[^]/gu) ?? [];
}
