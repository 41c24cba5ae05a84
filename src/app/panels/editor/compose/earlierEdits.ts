import type { Conversion } from '../../../../clients/compose/Conversion.ts';
import type { EditorFile } from '../../../base/stores/editorStore.ts';
import { carryEdits, differingObjects } from './carryEdits.ts';

/** What a conversion does with the file of an earlier one. */
export interface Earlier {
  readonly file: EditorFile;
  /** The conversion, with the edits that could be kept. */
  readonly conversion: Conversion;
  readonly kept: readonly string[];
  readonly lost: readonly string[];
  /** Why the file stays as it is. Without a reason, the new manifests replace it. */
  readonly stays?: 'conflict' | 'unreadable' | 'unknown' | undefined;
}

/** The comments in which a page without the comparison has put the notes. */
const NOTES = /^(?:# .*\n)*/;

function withoutNotes(text: string, converted: string): string {
  const notes = new Set(NOTES.exec(converted)![0].split(/(?<=\n)/));
  return text.replace(NOTES, (comments) =>
    comments
      .split(/(?<=\n)/)
      .filter((line) => !notes.has(line))
      .join(''),
  );
}

/** Finds the file that an earlier conversion of `source` made, and carries its edits over. */
export function earlierEdits(
  files: readonly EditorFile[],
  source: string,
  conversion: Conversion,
): Earlier | undefined {
  const unchanged = { conversion, kept: [], lost: [] };
  const own = files.find(({ converted }) => converted?.from === source);
  if (own) {
    const before = own.converted!.text;
    if (own.text === before) return { file: own, ...unchanged };
    const carried = carryEdits(
      withoutNotes(before, before),
      withoutNotes(own.text, before),
      conversion,
    );
    if (!carried) return { file: own, ...unchanged, stays: 'unreadable' };
    return { file: own, ...carried, stays: carried.lost.length > 0 ? 'conflict' : undefined };
  }
  // A file that was shared, or saved by an earlier release, does not say which of its lines are edits.
  for (const file of files.toReversed()) {
    if (!/(?:^|\/)manifests(?:-\d+)?\.yaml$/.test(file.name) || file.text === file.converted?.text)
      continue;
    const lost = differingObjects(file.text, conversion.manifests);
    if (lost.length > 0) return { file, ...unchanged, lost, stays: 'unknown' };
  }
  return undefined;
}
