import type { TextError } from '../../../help/errors/manifestAdvice.ts';
import type { Layout, Placement } from './Layout.ts';
import { shiftOf } from './Layout.ts';
import type { Candidate } from './Misfit.ts';
import { indentOf, lineLabel, shifted, splitComment } from './outline.ts';

type Lines = readonly string[];

/** A reader cannot follow more moves than this. */
const MOVES_MAX = 3;

/** Returns whether a value's continuation lines are correctly indented although its key is not. */
function valueStays(lines: Lines, { entry, lead = '' }: Placement): boolean {
  return entry.end > entry.at + 1 && indentOf(lines[entry.at + 1]!) === lead.length + 2;
}

/** Returns the lines of an entry in its new place. */
function rewritten(lines: Lines, placement: Placement): Lines {
  const { entry, reading, lead, added } = placement;
  const [, comment] = splitComment(lines[entry.at]!);
  if (lead === undefined)
    return comment.trim() === '' ? [] : [' '.repeat(entry.indent) + comment.trim()];
  const value = lines.slice(entry.at + 1, entry.end);
  const own = (lead + reading.text).trimEnd() + comment;
  return [...added, own, ...shifted(value, valueStays(lines, placement) ? 0 : shiftOf(placement))];
}

const isMove = ({ params }: TextError): boolean => 'by' in params;

const has = (one: Placement | undefined, codes: RegExp): boolean =>
  one?.changes.some(({ code }) => codes.test(code)) === true;

/** A change of its hyphen moves the text of a line by itself. */
const hasOtherDash = (one: Placement): boolean => has(one, /Dash/);

/** Returns the moves of some lines that move alike, unless the sentence on a missing or extra level implies them. */
function movesOf(lines: Lines, group: readonly Placement[], top: number): readonly TextError[] {
  const [first, last] = [group[0]!, group.at(-1)!];
  const [{ at }, by] = [first.entry, shiftOf(first)];
  const end = valueStays(lines, last) ? last.entry.at + 1 : last.entry.end;
  const move = (from: number, to: number, own?: TextError): readonly TextError[] => {
    if (from === to || (!own && by === 0)) return [];
    const params = own?.params ?? { key: lineLabel(lines[from]!), by: String(by) };
    const place = { lines: String(to - from), below: String(from - top) };
    return [{ code: own?.code ?? 'along', params: { ...params, ...place } }];
  };
  const own = first.changes.find(isMove);
  if (hasOtherDash(first)) return [...(own ? move(at, at + 1, own) : []), ...move(at + 1, end)];
  const isImplied = has(first, /^wrap$/) || has(first.previous, /^unwrap$/);
  return own || !isImplied ? move(at, end, own) : [];
}

/** Returns the changes of neighboring lines. Every line that moves is part of one, so that the sentences make the same edit. */
function changesOf(lines: Lines, run: readonly Placement[]): readonly TextError[] {
  const movesWith = (above: Placement, one: Placement): boolean =>
    shiftOf(one) === shiftOf(above) &&
    !valueStays(lines, above) &&
    !hasOtherDash(above) &&
    !hasOtherDash(one);
  let movedUntil = 0;
  return run.flatMap((one, i) => {
    const others = one.changes.filter((change) => !isMove(change));
    if (i < movedUntil) return others;
    movedUntil = i + 1;
    while (movedUntil < run.length && movesWith(run[movedUntil - 1]!, run[movedUntil]!))
      movedUntil++;
    return [...others, ...movesOf(lines, run.slice(i, movedUntil), run[0]!.entry.at)];
  });
}

/** Words the changes of `count` lines: each move, the first change of each other sort, and that it is repeated. */
function worded(changes: readonly TextError[], count: number): TextError {
  if (changes.filter(isMove).length > MOVES_MAX || changes.some(({ code }) => code === 'reindent'))
    return { code: 'reindent', params: { lines: String(count) } };
  const [first, ...also] = changes.flatMap((change, i): readonly TextError[] => {
    if (isMove(change) || change.code === 'again') return [change];
    const [own, ...again] = changes.filter(({ code }) => code === change.code);
    if (changes.indexOf(own!) < i) return [];
    return again.length > 0 ? [change, { code: 'again', params: {} }] : [change];
  });
  return also.length > 0 ? { ...first!, also } : first!;
}

function editOf(lines: Lines, run: readonly Placement[]): Candidate {
  const [at, end] = [run[0]!.entry.at, run.at(-1)!.entry.end];
  const edited = run.flatMap((one, i) => {
    const comments = lines.slice(run[i - 1]?.entry.end ?? at, one.entry.at);
    return [...shifted(comments, shiftOf(one)), ...rewritten(lines, one)];
  });
  return { ...worded(changesOf(lines, run), end - at), at, count: end - at, lines: edited };
}

/** Returns the edits that give a document a layout: one for each run of lines that change. */
export function layoutEdits(lines: Lines, { last }: Layout): readonly Candidate[] {
  const placements: Placement[] = [];
  for (let one = last; one; one = one.previous) placements.unshift(one);
  const runs: (readonly [number, number])[] = [];
  for (const [i, one] of placements.entries()) {
    const hasOwn = one.changes.length > 0;
    if (!hasOwn && (runs.length === 0 || shiftOf(one) === 0 || one.reading.text === '')) continue;
    const isNew = hasOwn && runs.at(-1)?.[1] !== i;
    runs.push([isNew ? i : runs.pop()![0], i + 1]);
  }
  return runs.map(([start, end]) => editOf(lines, placements.slice(start, end)));
}

/** Joins edits to one, which keeps the lines between them. */
export function joined(lines: Lines, edits: readonly Candidate[]): Candidate {
  const { at } = edits[0]!;
  const ends = edits.map((edit) => edit.at + edit.count);
  const changes = edits.flatMap((edit) =>
    [edit, ...(edit.also ?? [])].map(({ code, params }) => ({
      code,
      params: { ...params, below: String(edit.at - at + Number(params['below'] ?? 0)) },
    })),
  );
  const count = ends.at(-1)! - at;
  const edited = edits.flatMap((edit, i) => [
    ...lines.slice(ends[i - 1] ?? at, edit.at),
    ...edit.lines,
  ]);
  return { ...worded(changes, count), at, count, lines: edited };
}
