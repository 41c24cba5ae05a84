import i18next from 'i18next';
import type { Problem } from '../../../course/lessons/readDocument.ts';
import { deleteDocument } from '../../base/documents/documents.ts';
import { restoreDocument } from '../../base/documents/importDocuments.ts';
import { translate } from '../../base/kit/translate.ts';
import type { LectureEntry } from '../lectures/lectureList.ts';
import { isOwn } from '../lectures/NamedLecture.ts';
import type { NewSlide, SlideChange } from './operations.ts';
import { withChange, withCopy, withMove, withNewSlide, withoutSlide } from './operations.ts';
import { readRecording } from './readRecording.ts';
import type { RecordedMoment, RecordedSlide, Recording } from './Recording.ts';
import { hasMoment } from './Recording.ts';
import {
  finishTyping,
  followRecording,
  putAway,
  storedRecording,
  storeRecording,
  storeTexts,
} from './recordingDocument.ts';
import { recoverRecording } from './recoverRecording.ts';
import { saveRevision } from './saveRevision.ts';
import { typedField } from './typedTexts.ts';
import { amendVersions, showVersions, useRecording } from './useRecording.ts';

// Each change can be undone. One that would make the lecture's file invalid only returns why.

const UNDO_MAX = 200;

/** The text that the last change was typed into. Further typing there is undone together with it. */
let typedInto: string | undefined;

followRecording((recording) => {
  typedInto = undefined;
  showVersions({ recording, undoable: [], redoable: [] });
});

/** Returns the recording in the strip, or else a new one without slides. */
export function currentRecording(): Recording {
  const { recording } = useRecording.getState();
  if (recording) return recording;
  const { language } = i18next;
  const date = new Date().toLocaleDateString(language, { month: 'short', day: 'numeric' });
  const title = translate('recording:untitled', { date });
  const id = `lecture-${Date.now().toString(36)}`;
  return { id, title, language, added: 0, runs: [], slides: [] };
}

function show(
  recording: Recording | undefined,
  before: Recording | undefined,
  field?: string,
): void {
  const { undoable: earlier } = useRecording.getState();
  const undoable = field && field === typedInto ? earlier : [...earlier, before].slice(-UNDO_MAX);
  typedInto = field;
  showVersions({ recording, undoable, redoable: [] });
}

function withFirstChapter(recording: Recording): Recording {
  const [first] = recording.slides;
  if (!first || first.chapter !== undefined) return recording;
  return withChange(recording, first.id, {
    chapter: translate('recording:chapter', { number: 1 }),
  });
}

/** Applies an operation. If it `discards` a moment, the version before it also goes to the trash. */
export function changeRecording(
  operation: (recording: Recording) => Recording,
  { discards = false } = {},
): Problem | undefined {
  const before = currentRecording();
  const recording = withFirstChapter(operation(before));
  if (recording === before) return undefined;
  if (discards) finishTyping();
  const problem = storeRecording(recording, discards ? saveRevision : undefined);
  if (!problem) show(recording, before);
  return problem;
}

/** Gives images to the slides that show this moment and picture, in every version. It is not a step for Undo. */
export function attachThumbnails(
  moment: RecordedMoment,
  images: Pick<RecordedMoment, 'thumbnail' | 'bareThumbnail'>,
): void {
  const { recording: before, undoable, redoable } = useRecording.getState();
  // If another tab has saved in the meantime, the slides were read again and are other objects.
  const view = ({ run, at, picture }: RecordedMoment): string => JSON.stringify([run, at, picture]);
  const shows = (slide: RecordedSlide): boolean =>
    hasMoment(slide) && slide.at === moment.at && view(slide) === view(moment);
  // Versions that shared a slide must go on sharing it.
  const slides = [before, ...undoable, ...redoable].flatMap(
    (one) => one?.slides.filter(shows) ?? [],
  );
  const pictured = new Map(slides.map((slide) => [slide, { ...slide, ...images }]));
  const attach = (one: Recording | undefined): Recording | undefined =>
    one?.slides.some(shows)
      ? { ...one, slides: one.slides.map((slide) => pictured.get(slide) ?? slide) }
      : one;
  const recording = attach(before);
  if (recording && recording !== before) storeRecording(recording);
  amendVersions({
    recording,
    undoable: undoable.map(attach),
    redoable: redoable.map(attach),
  });
}

/** Changes fields of a slide, or the chapter that begins with it. */
export function editSlide(id: string, change: SlideChange): Problem | undefined {
  const before = currentRecording();
  const slide = before.slides.find((one) => one.id === id);
  const field = slide && typedField(slide, change);
  if (!field) return changeRecording((recording) => withChange(recording, id, change));
  const recording = withChange(before, id, change);
  const problem = storeTexts(recording, [id]);
  if (!problem) show(recording, before, `${id} ${field}`);
  return problem;
}

/** Changes the lecture's title. */
export function renameLecture(title: string): Problem | undefined {
  const before = currentRecording();
  const recording = { ...before, title };
  const problem = storeTexts(recording, []);
  if (!problem) show(recording, before, 'title');
  return problem;
}

/** Adds a slide without a moment at an index, or at the end. */
export function insertSlide(
  slide: Exclude<NewSlide, { run: number }>,
  index?: number,
): Problem | undefined {
  return changeRecording((recording) => withNewSlide(recording, slide, index));
}

/** Moves a slide, so that it has this index afterwards. */
export function moveSlide(id: string, index: number): Problem | undefined {
  return changeRecording((recording) => withMove(recording, id, index));
}

/** Adds a copy of a slide after it. */
export function duplicateSlide(id: string, after = id): Problem | undefined {
  return changeRecording((recording) => withCopy(recording, id, after));
}

/** Deletes a slide. */
export function deleteSlide(id: string): Problem | undefined {
  return changeRecording((recording) => withoutSlide(recording, id), { discards: true });
}

/** Empties the strip. The lecture stays in the list of lectures. */
export function endRecording(): void {
  const { recording } = useRecording.getState();
  if (!recording) return;
  putAway();
  show(undefined, recording);
}

/** Returns whether a lecture of the list can be opened in the strip. */
export function isRevisable(entry: LectureEntry): boolean {
  return (
    isOwn(entry) && (storedRecording(entry.lecture.id) ?? recoverRecording(entry)) !== undefined
  );
}

/** Opens a lecture of the list in the strip, and puts away the one that is there. */
export function reviseLecture(entry: LectureEntry): void {
  const { recording: before } = useRecording.getState();
  const recording = readRecording(storedRecording(entry.lecture.id)) ?? recoverRecording(entry);
  if (!recording || recording.id === before?.id) return;
  putAway();
  storeRecording(recording);
  show(recording, before);
}

/** Moves a lecture to the trash, also from the strip. Returns a function that restores it. */
export function removeLecture({ lecture }: LectureEntry): () => void {
  finishTyping();
  const deleted = deleteDocument('lecture', lecture.id);
  return () => deleted && restoreDocument(deleted);
}

function travel(from: 'undoable' | 'redoable', to: typeof from): void {
  const { recording: before, [from]: ahead, [to]: behind } = useRecording.getState();
  if (ahead.length === 0) return;
  let recording = ahead.at(-1);
  // A link to a slide that was undone must not lead to a different slide later.
  if (recording && recording.id === before?.id) recording = { ...recording, added: before.added };
  else putAway();
  if (recording) storeRecording(recording);
  typedInto = undefined;
  showVersions({
    recording,
    [from]: ahead.slice(0, -1),
    [to]: [...behind, before],
  });
}

/** Reverts the last change. */
export function undo(): void {
  travel('undoable', 'redoable');
}

/** Repeats the change that was undone last. */
export function redo(): void {
  travel('redoable', 'undoable');
}
