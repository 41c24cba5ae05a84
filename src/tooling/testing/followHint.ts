import { isCollection, parseDocument, visit } from 'yaml';
import { hasContent, shifted } from '../../clients/kubectl/repair/outline.ts';
import type { Mistake } from '../../clients/kubectl/repair/RepairSearch.ts';
import { manifestAdvice } from '../../help/errors/manifestAdvice.ts';

/** Writes a document without braces and brackets, with its lists indented or in the column of their keys. */
export function inListStyle(text: string, isIndented: boolean): string {
  const document = parseDocument(text);
  visit(document, (_, node) => {
    if (isCollection(node)) node.flow = false;
  });
  return document.toString({ indentSeq: isIndented, lineWidth: 0 });
}

const MOVE =
  /Move “.*?”(?<next> on the next line)?(?: \((?<below>\d+) lines below\))?(?:, with the next (?<more>\d*) ?lines?,)? (?<by>\d+) spaces? to the (?<side>left|right)/g;

/** These sentences describe a result, and leave its columns to the reader. */
const RESULTS = new Set(['wrap', 'unwrap', 'interrupts', 'reindent']);

/**
 * Returns the lines that a mistake's edit indents otherwise than a reader of its English hint does,
 * who moves the lines that it names and no others.
 */
export function untoldMoves(text: string, mistake: Mistake): readonly string[] {
  const { edit, line, also = [] } = mistake;
  const isResult = [mistake, ...also].some(({ code }) => RESULTS.has(code));
  if (!edit || isResult || edit.lines.length !== edit.count) return [];
  const typed = text.split(/\r?\n/);
  const moved = [...typed];
  for (const { groups } of manifestAdvice(mistake).en.matchAll(MOVE)) {
    const { next, below = next ? 1 : 0, more = 0, by, side } = groups!;
    const [at, count] = [line - 1 + Number(below), 1 + (more === '' ? 1 : Number(more))];
    const distance = side === 'left' ? -Number(by) : Number(by);
    moved.splice(at, count, ...shifted(moved.slice(at, at + count), distance));
  }
  return edit.lines.filter(
    (own, i) =>
      hasContent(own) && own.trim() === typed[edit.at + i]!.trim() && own !== moved[edit.at + i],
  );
}
