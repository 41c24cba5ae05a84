import type { Candidate, Misfit } from './Misfit.ts';
import {
  blockEnd,
  hasContent,
  indentOf,
  isItem,
  keyColumn,
  keyIn,
  lineLabel,
  neighbor,
  openLines,
  splitComment,
} from './outline.ts';

type Lines = readonly string[];

/** Longer lines are data, and are not searched for punctuation. */
const LINE_MAX = 500;

/** The most lines that move as part of a block. */
const PART_MAX = 10;

function shifted(lines: Lines, by: number): Lines {
  return lines.map((line) =>
    line.trim() === '' ? line : ' '.repeat(Math.max(0, indentOf(line) + by)) + line.trimStart(),
  );
}

/** Returns the index after the blocks of one level, from `at` on, that all begin with a misfit. */
function misfitsEnd(lines: Lines, at: number, misfits: readonly Misfit[]): number {
  const end = blockEnd(lines, at);
  const next = neighbor(lines, end - 1, 1);
  const continues =
    misfits.some((misfit) => misfit.at === next && misfit.code === 'unknownField') &&
    indentOf(lines[next]!) === indentOf(lines[at]!);
  return continues ? misfitsEnd(lines, next, misfits) : end;
}

/** Moves a line, its block, or the rest of its level to each column that the lines around it suggest. */
function* moves(lines: Lines, at: number, misfits: readonly Misfit[]): Generator<Candidate> {
  const line = lines[at]!;
  const open = openLines(lines, at).map((i) => lines[i]!);
  const next = indentOf(lines[neighbor(lines, at, 1)] ?? '');
  const inside = open[0] === undefined ? 0 : keyColumn(open[0]) + 2;
  const ends = [
    at + 1,
    blockEnd(lines, at),
    misfitsEnd(lines, at, misfits),
    blockEnd(lines, at, true),
  ];
  // A block that is too far left takes in the lines after it, so it may end anywhere.
  if (misfits[0]?.at === at)
    for (let end = at + 2; end < Math.min(blockEnd(lines, at), at + PART_MAX); end++)
      ends.push(end);
  for (const end of new Set(ends)) {
    const after = indentOf(lines[neighbor(lines, end - 1, 1)] ?? '');
    const columns = [inside, after, next - 2, ...open.map(indentOf), ...open.map(keyColumn)];
    for (const column of new Set(columns)) {
      const by = column - indentOf(line);
      if (by === 0 || column < 0) continue;
      const sibling = open.find((above) =>
        isItem(line) ? isItem(above) && indentOf(above) === column : keyColumn(above) === column,
      );
      const other = sibling ?? open.find((above) => keyColumn(above) <= column);
      yield {
        code: sibling ? 'align' : other ? 'nest' : 'margin',
        params: {
          key: lineLabel(line),
          other: lineLabel(other ?? ''),
          by: String(by),
          lines: String(end - at),
        },
        at,
        count: end - at,
        lines: shifted(lines.slice(at, end), by),
      };
    }
  }
}

/** Adds or removes a list marker, in the place of spaces or by moving the text. */
function* dashes(lines: Lines, at: number): Generator<Candidate> {
  const line = lines[at]!;
  const [indent, text] = [indentOf(line), line.slice(keyColumn(line))];
  const code = isItem(line) ? 'removeDash' : 'addDash';
  const edit = (edited: Lines): Candidate => ({
    code,
    params: { key: lineLabel(line) },
    at,
    count: edited.length,
    lines: edited,
  });
  const level = lines.slice(at, blockEnd(lines, at, true));
  const isSibling = (other: string): boolean => hasContent(other) && indentOf(other) === indent;
  const margin = ' '.repeat(indent);
  if (isItem(line)) {
    yield edit([margin + text]);
    yield edit([line.replace('-', ' ')]);
    yield edit(level.map((other) => (isSibling(other) ? other.replace('-', ' ') : other)));
    return;
  }
  if (indent >= 2) yield edit([`${margin.slice(2)}- ${text}`]);
  yield edit([`${margin}- ${text}`]);
  if (keyIn(line) === undefined)
    yield edit(
      level.map((other) =>
        isSibling(other) && !isItem(other) ? `${margin}- ${other.trimStart()}` : other,
      ),
    );
}

const CLOSERS: Readonly<Record<string, string>> = { '"': '"', "'": "'", '[': ']', '{': '}' };

/** Returns the quotes and brackets that a line has without their partners. */
function unpaired(text: string): readonly string[] {
  const count = (mark: string): number => text.split(mark).length - 1;
  return Object.entries(CLOSERS).flatMap(([opener, closer]) =>
    (opener === closer ? count(opener) % 2 === 1 : count(opener) > count(closer)) ? closer : [],
  );
}

/** Returns the ways to write a line's text with one change to its punctuation. */
function* punctuated(text: string): Generator<readonly [Candidate['code'], string, string]> {
  const key = keyIn(text);
  const word = /^[\w./-]*/.exec(text)![0];
  if (/^-[^-\s]/.test(text)) yield ['spaceAfterDash', `- ${text.slice(1)}`, ''];
  if (key === undefined && word !== '') {
    const rest = text.slice(word.length);
    if (/^:[^\s:]/.test(rest)) yield ['spaceAfterColon', `${word}: ${rest.slice(1)}`, word];
    else if (/^(?:[ =;：]|::|$)/.test(rest))
      yield ['addColon', `${word}: ${rest.replace(/^ *(?:[=;：]|::)? */, '')}`.trimEnd(), word];
  }
  for (const { 0: found, 1: inner, 2: mark, index } of text.matchAll(
    /[{,] *([\w./-]+)([: ])(?=[^\s}])/g,
  )) {
    const end = index + found.length;
    yield [
      mark === ':' ? 'spaceAfterColon' : 'addColon',
      `${text.slice(0, end - 1)}: ${text.slice(end)}`,
      inner!,
    ];
  }
  const value = key === undefined ? text : text.slice(key.length + 1).trimStart();
  const head = text.slice(0, text.length - value.length);
  for (const mark of unpaired(value)) {
    const isFlow = /^[[{]/.test(value) && mark in CLOSERS;
    for (const { index } of isFlow
      ? value.matchAll(/,| ?[\]}]/g)
      : [{ index: value.search(/,?$/) }]) {
      const before = value.slice(0, index);
      const isOtherQuote = mark in CLOSERS && /["']$/.test(before) && unpaired(value).length > 1;
      yield [
        'close',
        head + (isOtherQuote ? before.slice(0, -1) : before) + mark + value.slice(index),
        mark,
      ];
    }
  }
  if (key === undefined && /^["']?[\w./-]+[ :]/.test(text) && !text.includes(': ')) return;
  if (/^[*@`%]/.test(value) || /^[^"'[{].*: /.test(value))
    yield ['quote', head + JSON.stringify(value), value];
  if (key !== undefined && /^[\w"'/][^\s,]*$/.test(value))
    yield ['brackets', `${head}[${value}]`, key];
}

function* punctuation(lines: Lines, at: number): Generator<Candidate> {
  if (lines[at]!.length > LINE_MAX) return;
  const [own, comment] = splitComment(lines[at]!);
  if (/^ *[-–—]{2,}$/.test(own))
    yield { code: 'threeDashes', params: {}, at, count: 1, lines: [`---${comment}`] };
  const head = own.slice(0, keyColumn(own));
  for (const [code, text, key] of punctuated(own.slice(head.length)))
    yield { code, params: { key }, at, count: 1, lines: [head + text + comment] };
}

/** Removes the key that a block is wrapped in, or adds the one that it lacks. */
function* wrappers(lines: Lines, misfit: Misfit, all: readonly Misfit[]): Generator<Candidate> {
  const { at, params, parents = [] } = misfit;
  const [own, comment] = splitComment(lines[at]!);
  const key = params['typed'] ?? params['key'] ?? '';
  const margin = ' '.repeat(indentOf(own));
  const unwrap = { code: 'unwrap', params: { key }, at } as const;
  const [before, after = ''] = own.split(`${key}: `);
  if (after.startsWith('{')) {
    const inner = after.replace(
      /^\{ ?([^{}]*?) ?\}/,
      before === margin && after.includes(',') ? '$&' : '$1',
    );
    yield { ...unwrap, count: 1, lines: [before + inner + comment] };
  }
  if (isItem(own) || keyIn(own) !== key) return;
  const body = lines.slice(at + 1, blockEnd(lines, at));
  if (own.endsWith(':') && body.length > 0) {
    const kept = comment.trim() === '' ? [] : [margin + comment.trim()];
    const by = margin.length - indentOf(body.find(hasContent)!);
    yield { ...unwrap, count: body.length + 1, lines: [...kept, ...shifted(body, by)] };
  }
  for (const end of new Set([misfitsEnd(lines, at, all), blockEnd(lines, at, true)]))
    for (const other of parents) {
      const wrapped = [`${margin}${other}:`, ...shifted(lines.slice(at, end), 2)];
      yield { code: 'wrap', params: { key, other }, at, count: end - at, lines: wrapped };
    }
}

/** Lifts a field that was typed between a key and the key's list, so that the list follows its key again. */
function* interruptions(lines: Lines, at: number, near: readonly number[]): Generator<Candidate> {
  const ownerAt = neighbor(lines, at, -1);
  const [line, owner = ''] = [lines[at]!, lines[ownerAt]];
  const by = indentOf(owner) - indentOf(line);
  if (isItem(line) || isItem(owner) || by > 0 || !splitComment(owner)[0].endsWith(':')) return;
  for (const end of near)
    if (end > at && isItem(lines[end]!) && end <= blockEnd(lines, at))
      yield {
        code: 'interrupts',
        params: { key: lineLabel(line), other: lineLabel(owner) },
        at: ownerAt,
        count: end - ownerAt,
        lines: [...shifted(lines.slice(ownerAt + 1, end), by), owner],
      };
}

/** Returns the lines that can cause an error at this one: its neighbors, and those that are still open. */
function suspects(lines: Lines, at: number): readonly number[] {
  const [previous, next] = [neighbor(lines, at, -1), neighbor(lines, at, 1)];
  const near = [at, previous, next, neighbor(lines, previous, -1), neighbor(lines, next, 1)];
  const all = new Set([...near, ...openLines(lines, at)]);
  return [...all].filter((i) => hasContent(lines[i] ?? ''));
}

/** Returns the edits that replace the word of a misfit. */
export function wordCandidates(lines: Lines, { at, word }: Misfit): readonly Candidate[] {
  if (!word) return [];
  return word.replacements.map(({ text, ...sentence }) => ({
    ...sentence,
    at,
    count: 1,
    lines: [lines[at]!.slice(0, word.start) + text + lines[at]!.slice(word.end)],
  }));
}

/** Yields the small edits to indentation and punctuation around a misfit. */
export function* structureCandidates(
  lines: Lines,
  misfit: Misfit,
  all: readonly Misfit[],
): Generator<Candidate> {
  const { at, code } = misfit;
  if (code === 'separator') {
    yield { code, params: {}, at, count: 1, lines: ['---', lines[at]!] };
    yield* punctuation(lines, Math.max(0, neighbor(lines, at, -1)));
    return;
  }
  const near = suspects(lines, at);
  for (const i of near) {
    // An open field takes any list, so brackets are no evidence elsewhere.
    for (const edit of punctuation(lines, i))
      if (edit.code !== 'brackets' || (code === 'needsList' && i === at)) yield edit;
    yield* dashes(lines, i);
    yield* moves(lines, i, all);
    yield* interruptions(lines, i, near);
  }
  if (code !== 'syntax') return yield* wrappers(lines, misfit, all);
  // The parser may notice an open quote many lines later.
  for (const [i, line] of lines.slice(0, at).entries())
    if (!near.includes(i) && hasContent(line) && unpaired(line).length > 0)
      yield* punctuation(lines, i);
}

/** Yields the edits that could bring a field back into the block that lacks it. */
export function* blockCandidates(lines: Lines, at: number): Generator<Candidate> {
  const last = Math.max(blockEnd(lines, at) - 1, neighbor(lines, blockEnd(lines, at) - 1, 1));
  for (let i = at; i >= 0 && i <= last; i = neighbor(lines, i, 1)) {
    if (isItem(lines[i]!)) yield* dashes(lines, i);
    yield* moves(lines, i, []);
  }
}
