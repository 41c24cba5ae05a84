import { entriesWith } from './likelyLayouts.ts';
import type { Candidate, Misfit } from './Misfit.ts';
import {
  indentOf,
  keyColumn,
  keyIn,
  neighbor,
  linesNear,
  shifted,
  splitComment,
} from './outline.ts';
import { closedValues, flowKeys, LINE_MAX } from './punctuation.ts';
import type { Entry } from './readEntries.ts';
import { LITERAL, literalEnd } from './readEntries.ts';

type Lines = readonly string[];

/** Changes the punctuation within braces and brackets, which may span several lines. */
function* inFlow(lines: Lines, at: number): Generator<Candidate> {
  if (lines[at]!.length > LINE_MAX) return;
  const [own, comment] = splitComment(lines[at]!);
  const head = own.slice(0, keyColumn(own) + (keyIn(own)?.length ?? -2) + 2);
  const value = own.slice(head.length);
  for (const { text, ...sentence } of [...flowKeys(value), ...closedValues(value)])
    if (sentence.code !== 'quote')
      yield { ...sentence, at, count: 1, lines: [head + text + comment] };
}

function* threeDashes(lines: Lines, at: number): Generator<Candidate> {
  const [own, comment] = splitComment(lines[at]!);
  if (/^ *[-–—]{2,}$/.test(own))
    yield { code: 'threeDashes', params: {}, at, count: 1, lines: [`---${comment}`] };
}

/** Removes the key that the contents of braces are wrapped in. */
function* unwrapped(lines: Lines, { at, params }: Misfit): Generator<Candidate> {
  const [own, comment] = splitComment(lines[at]!);
  const key = params['typed'] ?? params['key'] ?? '';
  const [before = '', after = ''] = own.split(`${key}: `);
  if (!after.startsWith('{')) return;
  const keepsBraces = before.trim() === '' && after.includes(',');
  const inner = after.replace(/^\{ ?([^{}]*?) ?\}/, keepsBraces ? '$&' : '$1');
  yield { code: 'unwrap', params: { key }, at, count: 1, lines: [before + inner + comment] };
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

/** Yields the edits around a misfit that no layout makes, such as those within braces. */
export function* nearbyCandidates(lines: Lines, misfit: Misfit): Generator<Candidate> {
  const { at, code } = misfit;
  for (const i of linesNear(lines, at)) {
    if (i === at || code === 'syntax') yield* inFlow(lines, i);
    if (code === 'syntax') yield* threeDashes(lines, i);
  }
  if (code === 'separator') yield { code, params: {}, at, count: 1, lines: ['---', lines[at]!] };
  else if (code !== 'syntax') yield* unwrapped(lines, misfit);
}

/** Returns the edit that indents the text of a block scalar: all of it, or the one line that ends it too early. */
export function literalCandidate(lines: Lines, { at, readings }: Entry): Candidate | undefined {
  const { value, column, key } = readings[0]!;
  const end = LITERAL.test(value) ? literalEnd(lines, at) : at + 1;
  if (end === at + 1) return undefined;
  const own = lines.slice(at + 1, end).flatMap((line, i) => (line.trim() === '' ? [] : at + 1 + i));
  const indents = own.map((i) => indentOf(lines[i]!));
  const [first = 0, second = 0] = indents;
  const move = (from: number, count: number, by: number): Candidate => ({
    code: 'nest',
    params: { key: lines[from]!.trim(), other: key ?? value, by: String(by), lines: String(count) },
    at: from,
    count,
    lines: shifted(lines.slice(from, from + count), by),
  });
  const outer = key === undefined ? column - 2 : column;
  if (first <= outer) return move(own[0]!, end - own[0]!, outer + 2 - first);
  if (first > second && second === outer + 2) return move(own[0]!, 1, second - first);
  const early = indents.findIndex((indent) => indent < first);
  return early < 0 ? undefined : move(own[early]!, 1, first - indents[early]!);
}

/** Returns the edit that separates two objects in one document, whatever other mistakes they have. */
export function separation(lines: Lines, entries: readonly Entry[]): Candidate | undefined {
  const seconds = ['apiVersion', 'kind', 'metadata'].map((name) => {
    const [first, ...others] = entriesWith(entries, name);
    return first && others.find(({ indent, hasDash }) => indent === 0 && !hasDash)?.at;
  });
  const found = seconds.filter((at) => at !== undefined);
  if (found.length < 2) return undefined;
  const at = Math.min(...found);
  const [dashes] = threeDashes(lines, neighbor(lines, at, -1));
  // Without dashes, two of the fields may be those of a reference that has lost its indentation.
  if (!dashes && found.length < seconds.length) return undefined;
  return dashes ?? { code: 'separator', params: {}, at, count: 1, lines: ['---', lines[at]!] };
}
