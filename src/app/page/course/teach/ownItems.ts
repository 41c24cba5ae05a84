import type { ItemList } from '../../../../course/lessons/class/courseEdits.ts';
import { addOwnItems } from '../../../../course/lessons/class/courseEdits.ts';
import type { OwnItem } from '../../../../course/lessons/class/readOwnItem.ts';
import { readOwnItem } from '../../../../course/lessons/class/readOwnItem.ts';
import type { ItemKind } from '../../../../course/lessons/course/Syllabus.ts';
import { PHASES } from '../../../../course/lessons/course/Syllabus.ts';
import { unusedId } from '../../../../course/lessons/class/unusedId.ts';
import { fileKindOf } from '../../../../course/lessons/fileKindOf.ts';
import { contentOf } from '../../../base/documents/kinds.ts';
import type { SavedDocument } from '../../../base/documents/SavedDocument.ts';
import { plainTitle } from '../../../base/kit/plainTitle.ts';
import { translate } from '../../../base/kit/translate.ts';
import { setDraftTarget, useDraftTarget } from '../../authoring/draftTarget.ts';
import { showIndex } from '../../curriculum/coursePage.ts';
import { chooseCourse, currentCourse } from '../../curriculum/courses.ts';
import { editLesson, useLessonDraft } from '../../curriculum/draft/draft.ts';
import { readSavedCourse } from '../../curriculum/readSavedCourse.ts';
import { findSavedCourse } from '../../curriculum/savedCourses.ts';
import { editCourse } from './editCourse.ts';

function sourcesIn(document: SavedDocument): readonly string[] {
  if (document.kind === 'course') return Object.values(readSavedCourse(document)?.file.files ?? {});
  const text = ['lecture', 'experiment', 'draft'].includes(document.kind) && contentOf(document);
  return text ? [text] : [];
}

/** Returns the valid items of one kind in the user's documents and courses, the newest first. */
export function ownItemsIn(
  documents: readonly SavedDocument[],
  kind: ItemKind,
): readonly OwnItem[] {
  return [...new Set(documents.toReversed().flatMap(sourcesIn))]
    .filter((source) => fileKindOf(source) === kind)
    .map(readOwnItem)
    .flatMap((read) => ('value' in read ? read.value : []));
}

/** Copies items into the current course. Each replaces the file `edited`, or else the one with its kind and ID. */
export function putOwnItems(list: ItemList, items: readonly OwnItem[], edited?: string): void {
  const known = [...(findSavedCourse(currentCourse().id)?.items ?? [])];
  const named = items.map(({ kind, id, source }) => {
    const [name, old] =
      known.find(([, other]) => other.kind === kind && other.head.id === id) ?? [];
    return { id, source, name: edited ?? name, replaces: old && old.source !== source };
  });
  const did = edited ? 'update' : named.some(({ replaces }) => replaces) ? 'replace' : 'add';
  const title = items.map((item) => plainTitle(item.title)).join(', ');
  editCourse((file) => addOwnItems(file, list, named), translate(`teach:did.${did}`, { title }));
}

function offerToSave(list: ItemList, edited: string | undefined): void {
  const { id } = currentCourse();
  setDraftTarget({
    key: useLessonDraft.getState().key,
    label: translate('teach:saveIn', { title: plainTitle(list.chapter.title) }),
    take(text) {
      const read = readOwnItem(text);
      chooseCourse(id);
      showIndex('teach');
      const chapter = currentCourse().chapters.find((one) => one.id === list.chapter.id);
      if (chapter && 'value' in read) putOwnItems({ ...list, chapter }, [read.value], edited);
    },
  });
}

/** Opens a text in the editor, with a button that saves it in a list of the current course. */
export function writeItem(list: ItemList, source: string, edited?: string): void {
  editLesson(source);
  offerToSave(list, edited);
}

/** Returns an example with an ID of its own, so that it does not replace an item that began as the same example. */
export function withUnusedId(example: string): string {
  const taken = [...(findSavedCourse(currentCourse().id)?.items.values() ?? [])].map(
    ({ head }) => head.id,
  );
  return example.replace(
    /^id: ([\w-]+)/m,
    (_, id: string) => `id: ${unusedId(id, [id, ...taken])}`,
  );
}

/** Gives that button to a draft that was opened elsewhere, if it is a version of one of the course's own items. */
export function recognizeDraft(key: string): void {
  if (useDraftTarget.getState()?.key === key) return;
  const course = currentCourse();
  const read = findSavedCourse(course.id) && readOwnItem(useLessonDraft.getState().text);
  if (!read || 'problems' in read) return;
  const { kind, id } = read.value;
  for (const chapter of course.chapters)
    for (const phase of PHASES) {
      const item = chapter[phase].find((one) => one.file && one.kind === kind && one.id === id);
      // Without a file to replace, a draft that gets another ID becomes another item.
      if (item) return offerToSave({ chapter, phase }, undefined);
    }
}
