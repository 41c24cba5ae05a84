import type { ProjectFiles } from '../../../course/lessons/project.ts';
import { setFiles, useEditor } from '../../base/stores/editorStore.ts';
import { isOpen } from '../../base/item/itemStore.ts';
import { isUsersChange } from '../../base/stores/workStore.ts';
import { keepCopy } from '../../panels/editor/files/deletedFiles.ts';
import { setLessonFiles, usePlayer } from './playerStore.ts';

// Every file that appears during a lesson belongs to it, also those that the terminal writes.
useEditor.subscribe((now, was) => {
  if (!isOpen('lesson') || now.files.length <= was.files.length) return;
  const known = new Set(was.files.map((f) => f.id));
  const added = now.files
    .filter((f) => !known.has(f.id))
    .map(({ id, text }) => ({ id, text, isUsers: isUsersChange() }));
  setLessonFiles([...usePlayer.getState().opened, ...added]);
});

/** Removes the files of a lesson, or only the unchanged ones. Those with the user's text can be restored, unless it is `saved`. */
export function closeLessonFiles(which: 'all' | 'unchanged', saved: ProjectFiles = {}): void {
  const { files } = useEditor.getState();
  const texts = new Map(files.map(({ id, text }) => [id, text]));
  const open = usePlayer.getState().opened.filter(({ id }) => texts.has(id));
  const changed = open.filter(({ id, text }) => texts.get(id) !== text);
  const leaving = new Map(
    open.filter((f) => which === 'all' || !changed.includes(f)).map(({ id, text }) => [id, text]),
  );
  const addedByUser = new Set(open.filter(({ isUsers }) => isUsers).map(({ id }) => id));
  const own = files.filter(
    ({ id, text }) => leaving.has(id) && (leaving.get(id) !== text || addedByUser.has(id)),
  );
  keepCopy(
    own
      .filter(({ name, text }) => saved[name] !== text)
      .map(({ name, text, content = text }) => [name, content]),
    'replaced',
  );
  if (leaving.size > 0) setFiles(files.filter(({ id }) => !leaving.has(id)));
  setLessonFiles(which === 'all' ? [] : changed);
}
