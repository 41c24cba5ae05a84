import type { EditorFile } from '../../base/stores/editorStore.ts';
import {
  discardFile,
  freeName,
  nextId,
  restoreFiles,
  useEditor,
} from '../../base/stores/editorStore.ts';
import { LESSON_PROFILE } from '../../base/stores/lessonStore.ts';
import { noteOwnFiles, workIn } from '../../base/stores/workStore.ts';

/** The editor always has a file. This one is what it has after its last one is deleted. */
const BLANK = { name: 'new.yaml', text: '' };

const isBlank = (f: EditorFile): boolean => f.name === BLANK.name && f.text === '';

/** Takes the visitor's files out of the editor. They are still stored with the visit. */
export function putOwnFilesAside(): void {
  const { files, aside } = useEditor.getState();
  if (aside) return;
  const id = nextId({ files, aside });
  restoreFiles({ files: [{ id, ...BLANK }], active: id, aside: files });
}

/** Closes the blank file once a lesson has opened one of its own. */
export function dropBlankFile(): void {
  const { files, aside } = useEditor.getState();
  const blank = files.find(isBlank);
  if (aside && blank && files.length > 1) discardFile(blank.id);
}

/** Brings the visitor's files back, with the one that was in `front`. Those that a lesson has left open follow them. */
export function takeOwnFilesBack(front: number): void {
  const { files: left, aside, active: shown } = useEditor.getState();
  if (!aside) return;
  const files = [...aside];
  for (const f of left) if (!isBlank(f)) files.push({ ...f, name: freeName(files, f.name) });
  const active = aside.some(({ id }) => id === front) ? front : shown;
  restoreFiles({ files, active, aside: undefined });
  if (files.length > aside.length && workIn(LESSON_PROFILE)) noteOwnFiles();
}

/** Adds a file to the visitor's own, also while those are aside. Returns its name. */
export function addOwnFile(wanted: string, text: string): string {
  const { files, aside, active } = useEditor.getState();
  const name = freeName(aside ?? files, wanted);
  const own = [...(aside ?? files), { id: nextId({ files, aside }), name, text }];
  restoreFiles(aside ? { files, active, aside: own } : { files: own, active, aside });
  noteOwnFiles();
  return name;
}
