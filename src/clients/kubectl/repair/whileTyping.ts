import type { Kind } from '../../../engine/api/Kind.ts';
import { documentAt } from '../manifest/documentAt.ts';
import type { Mistake } from './RepairSearch.ts';
import { faultyLines } from './RepairSearch.ts';

/** Reading a longer document after each key would slow down typing. */
const REREAD_MAX = 4000;

/** Returns whether a mistake is about a line, or its edit would overwrite that line. */
function involvesLine({ line, reportedAt, edit }: Mistake, typed: number): boolean {
  const isEdited = edit !== undefined && typed > edit.at && typed <= edit.at + edit.count;
  return typed === line || reportedAt.includes(typed) || isEdited;
}

/** Drops the mistakes that an edit within one line has ended. It tries no repair, and adds no mistake. */
export function stillOpen(
  mistakes: readonly Mistake[],
  manifest: string,
  edited: number,
  customKinds: readonly Kind[],
): readonly Mistake[] {
  const open = mistakes.filter((mistake) => !involvesLine(mistake, edited));
  const part = open.length > 0 ? documentAt(manifest, edited) : undefined;
  if (!part || part.text.length > REREAD_MAX) return open;
  const isOwn = ({ line }: Mistake): boolean => line >= part.startLine && line <= part.endLine;
  const faulty = open.some(isOwn) && faultyLines(part.text.split('\n'), customKinds);
  if (!faulty) return open;
  return open.filter(
    (one) => !isOwn(one) || one.reportedAt.some((at) => faulty.includes(at - part.startLine + 1)),
  );
}

/** Drops what further typing may end, as long as the caret is in the document of the line last `written`. */
export function withoutUnfinished(
  mistakes: readonly Mistake[],
  manifest: string,
  written: number,
  caret: number,
): readonly Mistake[] {
  const part = mistakes.length > 0 ? documentAt(manifest, written) : undefined;
  if (!part) return mistakes;
  const isOwn = (line: number): boolean => line >= part.startLine && line <= part.endLine;
  if (!isOwn(caret)) return mistakes;
  const below = part.text.split('\n').slice(caret - part.startLine + 1);
  const isAtEnd = below.every((line) => line.trim() === '');
  return mistakes.filter(
    ({ line, subject }) =>
      !isOwn(line) || !(subject === 'missing' || (subject === 'conflict' && isAtEnd)),
  );
}
