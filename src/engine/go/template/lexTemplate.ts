/** A token of an action. After an `error`, whose text is the message, nothing follows. */
export interface Token {
  readonly type: 'field' | 'word' | 'variable' | 'number' | 'string' | 'dot' | 'sign' | 'error';
  /** The source text. */
  readonly text: string;
  /** Where it begins in the template. */
  readonly pos: number;
  /** Is true when it directly follows the previous token. */
  readonly joined: boolean;
}

/** The words between `{{` and `}}`. The last token is the sign `}}` or an error. */
export interface Action {
  readonly type: 'action';
  readonly tokens: readonly Token[];
}

/** Text as it is, or an action. */
export type Piece = { readonly type: 'text'; readonly text: string } | Action;

const SPACE = ' \t\r\n';
const TOKENS: readonly (readonly [Token['type'], RegExp])[] = [
  [
    'number',
    /(?:[+-]|(?=\.?\d))(?:0[xX][\da-fA-F_]*(?:\.[\da-fA-F_]*)?(?:[pP][+-]?\d*)?|0[oObB]\d*|[\d_]*(?:\.[\d_]*)?(?:[eE][+-]?[\d_]*)?)/y,
  ],
  ['field', /\.[\p{L}\p{Nd}_]+/uy],
  ['variable', /\$[\p{L}\p{Nd}_]*/uy],
  ['word', /[\p{L}\p{Nd}_]+/uy],
  ['string', /"(?:[^"\\\n]|\\.)*"|`[^`]*`/y],
  ['number', /'(?:[^'\\\n]|\\.)*'/y],
  ['dot', /\./y],
  ['sign', /:=|(?![:"'`])[!-~]/y],
];
const UNFINISHED: Readonly<Record<string, string>> = {
  '"': 'unterminated quoted string',
  '`': 'unterminated raw quoted string',
  "'": 'unterminated character constant',
  ':': 'expected :=',
};

const isSpace = (c: string | undefined): boolean => c !== undefined && SPACE.includes(c);

/** Splits a template into text and actions. Models: text/template/parse lex.go */
export function lexTemplate(source: string): readonly Piece[] {
  const out: Piece[] = [];
  for (let at = 0; ;) {
    const open = source.indexOf('{{', at);
    const trims = open >= 0 && source[open + 2] === '-' && isSpace(source[open + 3]);
    let end = open < 0 ? source.length : open;
    if (trims) while (end > at && isSpace(source[end - 1])) end--;
    if (end > at) out.push({ type: 'text', text: source.slice(at, end) });
    if (open < 0) return out;
    const start = open + (trims ? 4 : 2);
    const isComment = source.startsWith('/*', start);
    const tokens = isComment ? [endOfComment(source, start)] : lexAction(source, start);
    const last = tokens.at(-1)!;
    if (!isComment || last.type === 'error') out.push({ type: 'action', tokens });
    if (last.type === 'error') return out;
    at = last.pos + 2;
    if (isSpace(source[last.pos - 2]) && source[last.pos - 1] === '-')
      while (isSpace(source[at])) at++;
  }
}

const mistake = (text: string, pos: number): Token => ({ type: 'error', text, pos, joined: false });

/** Returns the sign `}}` if it is at this place, with or without its dash. */
function closing(source: string, at: number): Token | undefined {
  const pos = isSpace(source[at]) && source[at + 1] === '-' ? at + 2 : at;
  return source.startsWith('}}', pos)
    ? { type: 'sign', text: '}}', pos, joined: false }
    : undefined;
}

function endOfComment(source: string, start: number): Token {
  const end = source.indexOf('*/', start + 2);
  if (end < 0) return mistake('unclosed comment', start);
  return closing(source, end + 2) ?? mistake('comment ends before closing delimiter', start);
}

function lexAction(source: string, start: number): readonly Token[] {
  const tokens: Token[] = [];
  for (let [at, depth] = [start, 0]; ;) {
    const close = closing(source, at);
    if (close) return [...tokens, depth > 0 ? mistake('unclosed left paren', at) : close];
    if (isSpace(source[at])) {
      at++;
      continue;
    }
    const token = tokenAt(source, at, tokens.length > 0 && !isSpace(source[at - 1]));
    depth += Number(token.text === '(') - Number(token.text === ')');
    tokens.push(depth < 0 ? mistake('unexpected right paren', at) : token);
    if (depth < 0 || token.type === 'error') return tokens;
    at += token.text.length;
  }
}

function codeOf(source: string, at: number): string {
  const code = source.codePointAt(at)!;
  const c = String.fromCodePoint(code);
  const shown = /[\p{C}\p{Z}]/u.test(c) ? '' : ` '${c}'`;
  return `U+${code.toString(16).toUpperCase().padStart(4, '0')}${shown}`;
}

function tokenAt(source: string, pos: number, joined: boolean): Token {
  if (pos >= source.length) return mistake('unclosed action', pos);
  for (const [type, pattern] of TOKENS) {
    pattern.lastIndex = pos;
    const text = pattern.exec(source)?.[0];
    if (text === undefined) continue;
    const end = pos + text.length;
    const next = source.slice(end, end + 2);
    const rest = type === 'number' && /^(?:i?[\p{L}\p{Nd}_]|[+-]\d?)/u.exec(next);
    if (rest) return mistake(`bad number syntax: "${text}${rest[0]}"`, pos);
    const isName = type !== 'number' && type !== 'string' && type !== 'sign';
    if (isName && !/^(?:[ \t\r\n.,|:()]|\}\}|$)/.test(next))
      return mistake(`bad character ${codeOf(source, end)}`, pos);
    return { type, text, pos, joined };
  }
  const unknown = `unrecognized character in action: ${codeOf(source, pos)}`;
  return mistake(UNFINISHED[source[pos]!] ?? unknown, pos);
}
