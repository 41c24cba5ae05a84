import { lineChanges } from '../../../../engine/shell/text/lineChanges.ts';
import { editManifest } from '../../../../clients/kubectl/apply/editManifest.ts';
import type { FieldEdit } from '../../../../protocol/problems.ts';
import type { EditorFile } from '../../../base/stores/editorStore.ts';
import { activateFile, lightLines } from '../../../base/stores/editorStore.ts';
import { rewriteFile } from '../opening/convertFile.ts';
import { namespaceFor } from './findObject.ts';

/** Edits of the object with this key: `Deployment/shop/web`. */
export interface ObjectChange {
  readonly object: string;
  readonly edits: readonly FieldEdit[];
}

/** Returns the numbers of the lines that are new in a text. A removal counts as the line above it. */
export function changedLines(before: string, after: string): readonly number[] {
  const linesOf = (text: string): readonly string[] => text.trimEnd().split(/\r?\n/);
  return lineChanges(linesOf(before), linesOf(after)).flatMap(({ b1, b2 }) =>
    b1 === b2 ? Math.max(1, b1) : Array.from({ length: b2 - b1 }, (_, index) => b1 + index + 1),
  );
}

/** Replaces a file's text, makes the file the active one and highlights the changed lines. */
export function changeText(file: EditorFile, text: string): EditorFile {
  const changed = { ...file, text };
  const lines = changedLines(file.text, text);
  rewriteFile(file.id, text);
  activateFile(file.id);
  if (lines.length > 0) lightLines(changed, lines, false);
  return changed;
}

/** Appends a document to a YAML file, and highlights it. */
export function addDocument(file: EditorFile, document: string): EditorFile {
  const added = `\n---\n${document}`.replaceAll('\n', file.text.includes('\r\n') ? '\r\n' : '\n');
  return changeText(file, file.text.trimEnd().replace(/\r?\n---$/, '') + added);
}

/**
 * Changes objects in a file, keeps all other text and highlights the changed lines. Returns
 * undefined, and changes nothing, if the file lacks an object or a list item that an edit needs.
 */
export function changeManifest(
  file: EditorFile,
  changes: readonly ObjectChange[],
): EditorFile | undefined {
  let text: string | undefined = file.text;
  for (const { object, edits } of changes)
    text &&= editManifest(text, object, edits, namespaceFor(text, object));
  return text ? changeText(file, text) : undefined;
}
