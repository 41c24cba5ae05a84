import type { TextError } from '../../../help/errors/manifestAdvice.ts';
import type { Layout, Placement } from './Layout.ts';
import { shiftOf } from './Layout.ts';
import type { Candidate } from './Misfit.ts';
import { indentOf, shifted, splitComment } from './outline.ts';

type Lines = readonly string[];

/** Returns the lines of an entry in its new place. */
function rewritten(lines: Lines, placement: Placement): Lines {
  const { entry, reading, lead, added } = placement;
  const [, comment] = splitComment(lines[entry.at]!);
  if (lead === undefined)
    return comment.trim() === '' ? [] : [' '.repeat(entry.indent) + comment.trim()];
  const value = lines.slice(entry.at + 1, entry.end);
  // The further lines of a value may have stayed where they belong when its key slipped.
  const stays = indentOf(value[0] ?? '') === lead.length + 2;
  const own = (lead + reading.text).trimEnd() + comment;
  return [...added, own, ...shifted(value, stays ? 0 : shiftOf(placement))];
}

const isMove = ({ params }: TextError): boolean => 'by' in params;

/** Returns the changes of neighboring lines. Lines that move alike count as one change. */
function changesOf(run: readonly Placement[]): readonly TextError[] {
  let movedUntil = 0;
  return run.flatMap((one, i) =>
    one.changes.flatMap((change) => {
      if (!isMove(change)) return change;
      if (i < movedUntil) return [];
      movedUntil = i + 1;
      while (movedUntil < run.length && shiftOf(run[movedUntil]) === shiftOf(one)) movedUntil++;
      const count = run[movedUntil - 1]!.entry.end - one.entry.at;
      const below = String(one.entry.at - run[0]!.entry.at);
      return { ...change, params: { ...change.params, lines: String(count), below } };
    }),
  );
}

/** Words changes by the first of each sort, and names the other lines that have the same slip. */
function worded(changes: readonly TextError[]): TextError {
  const codes = [...new Set(changes.map(({ code }) => code))];
  const [first, ...also] = codes.flatMap((code): readonly TextError[] => {
    const [own, ...again] = changes.filter((change) => change.code === code);
    if (again.length === 0 || isMove(own!)) return [own!, ...again.slice(0, 1)];
    return [own!, { code: 'again', params: {} }];
  });
  return also.length > 0 ? { ...first!, also } : first!;
}

function editOf(lines: Lines, run: readonly Placement[]): Candidate {
  const [at, end] = [run[0]!.entry.at, run.at(-1)!.entry.end];
  const edited = run.flatMap((one, i) => {
    const comments = lines.slice(run[i - 1]?.entry.end ?? at, one.entry.at);
    return [...shifted(comments, shiftOf(one)), ...rewritten(lines, one)];
  });
  return { ...worded(changesOf(run)), at, count: end - at, lines: edited };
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
