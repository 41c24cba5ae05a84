import { changeFiles } from '../../../../course/lessons/changeFiles.ts';
import { copyWithoutNotes } from '../../../../course/lessons/class/withoutNotes.ts';
import { readExperiment } from '../../../../course/lessons/experiment/readExperiment.ts';
import { fileKindOf } from '../../../../course/lessons/fileKindOf.ts';
import type { Lecture } from '../../../../course/lessons/lecture/Lecture.ts';
import { readLecture } from '../../../../course/lessons/lecture/readLecture.ts';
import { readLesson } from '../../../../course/lessons/readLesson.ts';
import { findDocument } from '../../../base/documents/documents.ts';
import { contentOf, FINISHED_FILE, RECORDING_FILE } from '../../../base/documents/kinds.ts';
import type { Choice } from '../../../panels/share/Choice.ts';
import { choiceOf, NO_EDITS } from '../../../panels/share/Choice.ts';
import type { History } from '../../../panels/share/history.ts';
import { historyOf } from '../../../panels/share/history.ts';
import type { ListedFile } from '../../../panels/share/listFiles.ts';
import { listFiles } from '../../../panels/share/listFiles.ts';
import { lectureFiles } from './lectureFiles.ts';
import { lectureSource } from '../lectureSource.ts';
import { readRecording } from '../readRecording.ts';
import type { Recording } from '../Recording.ts';
import { recoverRecording } from '../recoverRecording.ts';
import { recordedFiles, sharedRecording } from './sharedRecording.ts';

/** The files that lessons, lectures or experiments carry, and how to share those without some. */
interface Material<Shared> {
  readonly files: readonly ListedFile[];
  readonly history: History;
  /** A handwritten lecture has requests, whose data cannot be left out. */
  readonly hasRequests: boolean;
  readonly share: (choice: Choice) => Shared;
}

/** Only the teacher's own recording knows which files each of its requests came from. */
function recordingOf(lecture: Lecture, source: string): Recording | undefined {
  const saved = findDocument('lecture', lecture.id);
  const json = contentOf(saved, RECORDING_FILE) ?? contentOf(saved, FINISHED_FILE);
  const own = json !== undefined && contentOf(saved) === source ? readRecording(json) : undefined;
  return own ?? recoverRecording({ name: lecture.id, lecture, source });
}

function recordedItem(recording: Recording, source: string): Material<string> {
  return {
    ...recordedFiles(recording),
    hasRequests: false,
    // Progress refers to a lecture by its ID, so that stays.
    share(choice) {
      const shared = sharedRecording(recording, choice)!;
      const isWhole = shared.slides.every((slide, index) => slide === recording.slides[index]);
      return isWhole ? source : lectureSource({ ...shared, id: recording.id });
    },
  };
}

/** A manifest is opened as `NAME.yaml`, so one that is named `env` is no file with variables. */
function fileNameOf(name: string, content: string): string {
  return !name.includes('.') && /^apiVersion:/m.test(content) ? `${name}.yaml` : name;
}

function writtenItem(
  source: string,
  { contents, experiments, hasRequests }: ReturnType<typeof lectureFiles>,
): Material<string> {
  const named = contents
    .filter(([, content]) => content !== '')
    .map(([name, content]) => [fileNameOf(name, content), content] as const);
  const files = listFiles(new Map(named).keys(), new Map(named));
  return {
    files,
    history: historyOf([{ reads: files.map(({ name }) => ({ name })) }]),
    hasRequests,
    share({ excluded }) {
      const barred = new Set(named.flatMap(([name, text]) => (excluded.has(name) ? text : [])));
      const emptied = (content: string): string => (barred.has(content) ? '' : content);
      return changeFiles(source, (content, name) =>
        experiments.includes(name) ? changeFiles(content, emptied) : emptied(content),
      );
    },
  };
}

function itemOf(source: string): Material<string> {
  const lesson = readLesson(source);
  const read =
    'value' in lesson
      ? lesson
      : (fileKindOf(source) === 'lecture' ? readLecture : readExperiment)(source);
  const item = 'value' in read ? read.value : undefined;
  if (item && 'chapters' in item) {
    const recording = recordingOf(item, source);
    return recording ? recordedItem(recording, source) : writtenItem(source, lectureFiles(item));
  }
  const contents = Object.entries(item?.files ?? {});
  return writtenItem(source, { contents, experiments: [], hasRequests: false });
}

/** Surveys texts that are shared together. `share` returns them in the same order, or undefined until that is decided. */
export function sharedMaterial(
  sources: readonly string[],
): Material<readonly string[] | undefined> {
  const items = sources.map(itemOf);
  const files = new Map<string, ListedFile>();
  // Files with one name have one checkbox, and the editor has nothing to do with them.
  for (const file of items.flatMap((item) => item.files))
    if (!files.get(file.name)?.isWithheld) files.set(file.name, { ...file, isGone: false });
  return {
    files: [...files.values()],
    history: {
      reads: items.flatMap(({ history }) => history.reads),
      isIncomplete: items.some(({ history }) => history.isIncomplete),
      hasUnknownFiles: items.some(({ history }) => history.hasUnknownFiles),
    },
    hasRequests: items.some((item) => item.hasRequests),
    share(choice) {
      if (choice.history !== 'omitted') return choice.history === 'included' ? sources : undefined;
      return items.map((item, index) => {
        // A file of one item is no reason to drop another's commands.
        const isAffected =
          item.history.hasUnknownFiles || item.files.some(({ name }) => choice.excluded.has(name));
        return isAffected ? item.share(choice) : sources[index]!;
      });
    },
  };
}

/** Returns whether a text has files that are shared only by the user's choice. */
export function hasPrivateFiles(source: string): boolean {
  const { files, history } = sharedMaterial([source]);
  return choiceOf(files, history, NO_EDITS).history === 'undecided';
}

/** Returns a valid lecture without its speaker notes, and a lesson or an experiment as it is. */
export function withoutLectureNotes(source: string): string {
  return fileKindOf(source) === 'lecture' ? copyWithoutNotes(source) : source;
}
