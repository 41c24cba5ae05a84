import type { Problem } from '../../../../course/lessons/readDocument.ts';
import { translate } from '../../../base/kit/translate.ts';
import { addQuestion } from '../addSlide.ts';
import { newestId } from '../operations.ts';
import { problemText } from '../problemText.ts';
import { chaptersOf } from '../Recording.ts';
import {
  currentRecording,
  deleteSlide,
  duplicateSlide,
  editSlide,
  insertSlide,
  moveSlide,
  redo,
  undo,
} from '../recordingStore.ts';
import { showNotice, useRecording } from '../useRecording.ts';
import { focusSlide, openOverlay, selectSlide, useStrip } from './stripStore.ts';

// The store's operations as the strip offers them: each announces its result and places the focus.

/** Returns the position of a slide, or -1. */
export function indexOfSlide(id: string | undefined): number {
  return currentRecording().slides.findIndex((slide) => slide.id === id);
}

/** Returns whether the operation succeeded. */
function announce(problem: Problem | undefined, text: string): boolean {
  showNotice(problem ? { text: problemText(problem), tone: 'error' } : { text });
  return !problem;
}

/** Moves a slide to an index, if the lecture has that index. */
export function moveTo(id: string, index: number): void {
  const from = indexOfSlide(id);
  if (from === index || !currentRecording().slides[index]) return;
  announce(moveSlide(id, index), translate('strip:moved', { from: from + 1, to: index + 1 }));
  focusSlide(id);
}

/** Duplicates a slide and selects the copy. */
export function duplicate(id: string, after = id): void {
  const text = translate('strip:duplicated', { number: indexOfSlide(id) + 1 });
  if (announce(duplicateSlide(id, after), text)) focusSlide(newestId(currentRecording()));
}

let copied: { readonly lecture: string; readonly id: string } | undefined;

/** Remembers a slide for `paste`. */
export function copy(id: string): void {
  copied = { lecture: currentRecording().id, id };
  showNotice({ text: translate('strip:copied', { number: indexOfSlide(id) + 1 }) });
}

/** Inserts the copied slide after a slide of the same lecture. */
export function paste(after: string): void {
  if (copied?.lecture === currentRecording().id && indexOfSlide(copied.id) >= 0)
    duplicate(copied.id, after);
  else showNotice({ text: translate('strip:notCopied') });
}

/** Deletes a slide and selects the one that takes its place. */
export function remove(id: string): void {
  const index = indexOfSlide(id);
  announce(deleteSlide(id), translate('strip:deleted', { number: index + 1 }));
  const { slides } = currentRecording();
  focusSlide((slides[index] ?? slides.at(-1))?.id);
}

/** Adds a question about what the page shows, and opens it. */
export async function insertQuestion(index?: number): Promise<void> {
  const id = await addQuestion(index);
  // Recording takes a moment, in which the teacher may have opened another slide.
  if (id && !useStrip.getState().overlay) openOverlay({ is: 'dialog', field: 'title' }, id);
}

/** Adds a slide that needs no cluster. Returns its id. */
export function insert(...slideAndIndex: Parameters<typeof insertSlide>): string | undefined {
  const problem = insertSlide(...slideAndIndex);
  const id = newestId(currentRecording());
  const text = translate('recording:added', { number: indexOfSlide(id) + 1 });
  if (!announce(problem, text)) return undefined;
  focusSlide(id);
  return id;
}

/** Adds a title slide, and opens it. As the first slide it has the lecture's title. */
export function insertTitle(index = currentRecording().slides.length): void {
  const title = index === 0 ? currentRecording().title : translate('strip:newTitle');
  const id = insert({ kind: 'title', title, text: '' }, index);
  if (id) openOverlay({ is: 'dialog', field: 'title' }, id);
}

/** Adds a list of points, and opens it. */
export function insertPoints(index?: number): void {
  const [title, points] = [translate('strip:newList'), translate('strip:newPoint')];
  const id = insert({ kind: 'recap', title, text: '', points }, index);
  if (id) openOverlay({ is: 'dialog', field: 'title' }, id);
}

/** Starts a chapter at a slide, or joins its chapter to the previous one. */
export function setChapterStart(id: string, starts: boolean): void {
  const recording = currentRecording();
  const index = indexOfSlide(id);
  const earlier = chaptersOf({ ...recording, slides: recording.slides.slice(0, index) });
  const title = translate('recording:chapter', { number: earlier.length + 1 });
  announce(
    editSlide(id, { chapter: starts ? title : undefined }),
    translate(starts ? 'strip:chapterStarted' : 'strip:chapterJoined', { number: index + 1 }),
  );
}

/** Undoes or redoes a change, and selects the slide that it was about. */
export function travel(direction: 'undo' | 'redo'): void {
  const { undoable, redoable } = useRecording.getState();
  if ((direction === 'undo' ? undoable : redoable).length === 0)
    return showNotice({ text: translate(`strip:${direction}.nothing`) });
  const { slides: before } = currentRecording();
  const { selected } = useStrip.getState();
  const index = indexOfSlide(selected);
  (direction === 'undo' ? undo : redo)();
  const { slides } = currentRecording();
  const changed = slides.filter((slide) => !before.includes(slide));
  const subject =
    changed.find(({ id }) => !before.some((old) => old.id === id)) ??
    changed.find(({ id }) => id === selected) ??
    changed[0] ??
    slides[indexOfSlide(selected)] ??
    slides[index] ??
    slides.at(-1);
  selectSlide(subject?.id);
  showNotice({ text: translate(`strip:${direction}.done`) });
}

/** Changes fields of a slide, or says why it cannot. */
export function change(...idAndFields: Parameters<typeof editSlide>): void {
  announce(editSlide(...idAndFields), '');
}
