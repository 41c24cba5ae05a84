import { noteMove, showNotice } from './copyStore.ts';
import { clearCurrent, findDocument, newVersion, setCurrent, takeFromTrash } from './documents.ts';
import { originalOf } from './importDocuments.ts';
import { contentOf, FINISHED_FILE, NOTES_KEY, RECORDING_FILE } from './kinds.ts';
import type { DocumentKinds, SavedDocument } from './SavedDocument.ts';
import { withKey } from './withKey.ts';

/** Keeps a copy beside the original, and stops offering to replace that. */
export function keepBoth(copy: SavedDocument): void {
  setCurrent({ ...copy, copyOf: undefined });
}

/** Shows other notes in the presenter view. The notes that it showed get their key. */
export function swapNotes(notes: SavedDocument): void {
  const shown = findDocument('notes', NOTES_KEY);
  clearCurrent(notes);
  if (shown) {
    clearCurrent(shown);
    keepBoth(withKey(shown, notes.key));
  }
  keepBoth(withKey(notes, NOTES_KEY));
}

/** If the original is in the slide strip, a copy with a recording takes its place there. */
function asSuccessor(copy: SavedDocument, original: SavedDocument): SavedDocument {
  if (copy.kind !== 'lecture' || contentOf(original, RECORDING_FILE) === undefined) return copy;
  const files = copy.files.map((file) =>
    file.name === FINISHED_FILE ? { ...file, name: RECORDING_FILE } : file,
  );
  return { ...copy, files };
}

/** Gives a copy the key of the original, which goes to the trash. Offers to undo that. */
export function replaceOriginal(copy: SavedDocument, kinds: DocumentKinds): void {
  const original = originalOf(copy);
  if (!original) return;
  const { kind, key } = original;
  clearCurrent(copy);
  const moved = setCurrent({
    // The chosen version of a course is shared as the newest revision, even if it is from a backup.
    ...newVersion(withKey(asSuccessor(copy, original), key)),
    copyOf: original.copyOf,
  });
  const moveBack = kinds[kind]?.move?.(copy.key, key);
  const undo = (): void => {
    // The user may have edited or deleted the copy since.
    const current = findDocument(kind, key);
    if (current) clearCurrent(current);
    takeFromTrash(original);
    setCurrent(original);
    if (current?.id === moved.id) setCurrent(copy);
    else if (current) setCurrent({ ...withKey(current, copy.key), copyOf: key });
    moveBack?.();
    noteMove();
  };
  noteMove();
  showNotice({ is: 'replaced', name: original.name, undo });
}
