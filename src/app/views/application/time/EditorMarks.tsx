import { useDeferredValue, useEffect } from 'react';
import type { TimeNote } from '../../../../protocol/timeNotes.ts';
import { activeFile, useEditor } from '../../../base/stores/editorStore.ts';
import { appliedNamespace } from '../../../panels/editor/change/findObject.ts';
import { setNoteMarks } from '../../../panels/editor/text/noteMarks.ts';
import { markedLines } from './markedLines.ts';

/** A longer text is not parsed, because this runs after every keystroke. */
const PARSED_MAX = 100_000;

/** Marks the lines of the active file that the notes name, while it is mounted. */
export function EditorMarks({ notes }: { readonly notes: readonly TimeNote[] }) {
  const file = useDeferredValue(useEditor(activeFile));
  const fields = notes.map(({ field }) => field);
  const id = JSON.stringify(fields);
  useEffect(() => {
    if (file.text.length <= PARSED_MAX)
      setNoteMarks(markedLines(file.text, appliedNamespace(file), fields));
    return () => setNoteMarks([]);
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- the fields are compared by their text
  }, [file, id]);
  return null;
}
