import { create } from 'zustand';
import type { CourseFile } from '../../../../course/lessons/course/CourseFile.ts';
import { OWN } from '../../../../course/lessons/course/Syllabus.ts';
import { findDocument } from '../../../base/documents/documents.ts';
import { newId } from '../../../base/kit/newId.ts';
import { translate } from '../../../base/kit/translate.ts';
import { setDraftTarget } from '../../authoring/draftTarget.ts';
import { courseFileOf, saveCourse } from '../../curriculum/courseFiles.ts';
import { showProblems, useFileProblems } from '../../curriculum/coursePage.ts';
import { chooseCourse, currentCourse, removeCourse } from '../../curriculum/courses.ts';

const UNDO_MAX = 50;

interface Version {
  readonly id: string;
  readonly file: CourseFile;
}

interface Edits {
  readonly undo: readonly Version[];
  readonly redo: readonly Version[];
  /** The saved version to which both lists belong. Undo must not overwrite the work of another tab. */
  readonly stamp: string;
  /** Says what the last edit did, and how to take it back. */
  readonly notice?: { readonly text: string; readonly back?: 'undo' | 'redo' } | undefined;
}

/** The edits of the current course. */
export const useEdits = create<Edits>(() => ({ undo: [], redo: [], stamp: '' }));

function currentStamp(): string {
  const { id } = currentCourse();
  return id.startsWith(OWN) ? (findDocument('course', id.slice(OWN.length))?.id ?? id) : id;
}

function currentVersion(): Version {
  const { id } = currentCourse();
  return { id, file: courseFileOf(id) };
}

/** Returns the versions to which Undo or Redo leads, the nearest last. */
export function versionsFor(way: 'undo' | 'redo'): readonly Version[] {
  const edits = useEdits.getState();
  return edits.stamp === currentStamp() ? edits[way] : [];
}

function save({ id, file }: Version): boolean {
  const saved = saveCourse(file, id);
  // Showing them scrolls the page to its top.
  if ('problems' in saved || useFileProblems.getState().length > 0) showProblems(saved);
  return 'value' in saved;
}

/** Changes and saves the current course. The first edit of the built-in course makes a copy. */
export function editCourse(change: (file: CourseFile) => CourseFile, text: string): void {
  const before = currentVersion();
  const undo = [...versionsFor('undo'), before].slice(-UNDO_MAX);
  const file = change(before.file);
  if (file.chapters.every(({ hidden }) => hidden))
    return useEdits.setState({ notice: { text: translate('teach:lastChapter') } });
  const isCopy = !before.id.startsWith(OWN);
  // A student may take the courses of two teachers, so each copy has its own ID.
  if (!save({ id: isCopy ? `${OWN}course-${newId().split('-')[0]!.slice(-5)}` : before.id, file }))
    return;
  setDraftTarget();
  const notice = {
    text: isCopy ? `${text} ${translate('teach:did.copy')}` : text,
    back: 'undo',
  } as const;
  useEdits.setState({ undo, redo: [], stamp: currentStamp(), notice });
}

/** Undoes or redoes an edit. Undoing the first one moves the copy to the trash. */
export function revisit(way: 'undo' | 'redo'): void {
  const back = way === 'undo' ? 'redo' : 'undo';
  const [ahead, behind, present] = [versionsFor(way), versionsFor(back), currentVersion()];
  const target = ahead.at(-1);
  if (!target) return;
  if (!target.id.startsWith(OWN)) {
    removeCourse(present.id);
    chooseCourse(target.id);
  } else if (!save(target)) return;
  setDraftTarget();
  useEdits.setState({
    [way]: ahead.slice(0, -1),
    [back]: [...behind, present],
    stamp: currentStamp(),
    notice: { text: translate(`teach:did.${way}`), back },
  });
}

/** Hides the notice about the last edit. */
export function dismissNotice(): void {
  useEdits.setState({ notice: undefined });
}
