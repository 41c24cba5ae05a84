import type { Kind } from '../../../engine/api/Kind.ts';
import { oddText } from '../manifest/oddText.ts';
import type { DocumentText } from '../../../engine/kubectl/manifest/splitDocuments.ts';
import { splitDocuments } from '../../../engine/kubectl/manifest/splitDocuments.ts';
import type { Mistake } from './RepairSearch.ts';
import { RepairSearch } from './RepairSearch.ts';

/** A longer document is not read, because the editor reads it again after each finished line. */
const DOCUMENT_MAX = 50_000;

/** The work for one document. No further document is searched once a file has taken as much. */
export const WORK_MAX = 300_000;

/** How much is read and tried before the caller may pause. */
const STEP = 20_000;

type Result = Pick<RepairSearch, 'mistakes' | 'work'>;

const NOTHING: Result = { mistakes: [], work: 0 };

/** The results for the last file, by limit and text: an edit changes only one of its documents. */
let recent = new Map<string, Result>();

function search(
  text: string,
  limit: number,
  customKinds: readonly Kind[],
  isBeingTyped: boolean,
): Result {
  if (text.length > DOCUMENT_MAX) return NOTHING;
  const lines = text.split('\n');
  // Tabs, templates and the like have their own advice, and hide what the document means.
  if (oddText(lines).some(({ code }) => code !== 'notText')) return NOTHING;
  return new RepairSearch(lines, limit, customKinds, isBeingTyped);
}

/** Moves a mistake from its document's lines to those of the file. */
function inFile(
  { edit, ...mistake }: Mistake,
  part: DocumentText,
  lines: readonly string[],
): Mistake {
  const above = part.startLine - 1;
  // A JSON object can share a line with its neighbor, which an edit of that line would drop.
  const own = edit && part.text.split('\n').slice(edit.at, edit.at + edit.count);
  const isWhole = edit && own?.every((line, i) => line === lines[above + edit.at + i]);
  return {
    ...mistake,
    line: Math.min(mistake.line + above, lines.length),
    reportedAt: mistake.reportedAt.map((line) => Math.min(line + above, lines.length)),
    ...(isWhole && { edit: { ...edit, at: edit.at + above } }),
  };
}

/** Finds the mistakes of a manifest in steps, between which a page can paint. */
export function* searchSteps(
  manifest: string,
  customKinds: readonly Kind[],
  typedLine = 0,
): Generator<undefined, Result> {
  const lines = manifest.replace(/^\uFEFF/, '').split(/\r\n?|\n/);
  const results = new Map<string, Result>();
  const mistakes: Mistake[] = [];
  let work = 0;
  let inStep = 0;
  for (const { text: own, startLine, badSeparator } of splitDocuments(manifest)) {
    const text = badSeparator === undefined ? own : lines[startLine - 1]!;
    const limit = work < WORK_MAX ? WORK_MAX : 0;
    const isBeingTyped = typedLine >= startLine && typedLine < startLine + own.split('\n').length;
    const key = `${limit} ${isBeingTyped} ${customKinds.length} ${text}`;
    let result = recent.get(key);
    if (!result) {
      if (inStep > STEP) {
        yield;
        inStep = 0;
      }
      result = search(text, limit, customKinds, isBeingTyped);
      recent.set(key, result);
      inStep += text.length + result.work;
    }
    results.set(key, result);
    work += result.work;
    mistakes.push(...result.mistakes.map((one) => inFile(one, { text, startLine }, lines)));
  }
  recent = results;
  return { mistakes, work };
}

/** Returns the mistakes in the structure and the values of a manifest, and the work that their repairs took. */
export function findMistakes(manifest: string, customKinds: readonly Kind[] = []): Result {
  const steps = searchSteps(manifest, customKinds);
  for (;;) {
    const { value } = steps.next();
    if (value) return value;
  }
}
