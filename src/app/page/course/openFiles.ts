import { isCourse } from '../../../course/lessons/course/isCourse.ts';
import { filesBeside, hasChapters } from '../../../course/lessons/course/readCourseFile.ts';
import type { RawFile } from '../../../course/lessons/decodeFolder.ts';
import { decodeFolder } from '../../../course/lessons/decodeFolder.ts';
import { isExperiment } from '../../../course/lessons/experiment/isExperiment.ts';
import { isLecture } from '../../../course/lessons/lecture/isLecture.ts';
import { isProgressFile } from '../../../course/lessons/Progress.ts';
import type { Problem } from '../../../course/lessons/readDocument.ts';
import { loadDocuments } from '../../base/documents/loadDocuments.ts';
import { fetchClicked } from '../../base/kit/fetchLate.ts';
import { askForPersistence } from '../../base/kit/storage.ts';
import { addCourse, checkedCourse } from '../curriculum/addCourse.ts';
import { showIndex, showProblems, useFileProblems } from '../curriculum/coursePage.ts';
import { openProgress } from './class/openProgress.ts';

/** A file's name with its text. Progress files from different folders may have one name. */
export type TextFile = readonly [name: string, text: string];

/** Adds files as a course. Returns false if they have mistakes. */
function addFolder(files: readonly TextFile[]): boolean {
  const course = checkedCourse({ value: Object.fromEntries(files) });
  if (course) void addCourse(course);
  return course !== undefined;
}

/** Opens the files that are not `taken`. Returns true if there are none. */
function openOthers(
  files: readonly TextFile[],
  taken: readonly TextFile[],
  unread: readonly Problem[],
): boolean {
  const others = files.filter((file) => !taken.includes(file));
  const hasNone = others.length + unread.length === 0;
  if (!hasNone) open(others, unread);
  return hasNone;
}

/** Adds courses with chapters, each with the files that it names. Reports the files that stay out. */
function openCourses(
  courses: readonly TextFile[],
  files: readonly TextFile[],
  unread: readonly Problem[],
): void {
  const progress = files.filter((file) => isProgressFile(...file));
  const used = new Set([...courses, ...progress]);
  const errors = courses.flatMap((course) => {
    const beside = filesBeside(course[1]).flatMap((name): readonly TextFile[] => {
      // macOS may report a Korean file name with its syllables decomposed.
      const file = files.find(([other]) => other.normalize() === name.normalize());
      if (file) used.add(file);
      return file ? [[name, file[1]]] : [];
    });
    return addFolder([course, ...beside]) ? [] : useFileProblems.getState();
  });
  const unlisted = files
    .filter((file) => !used.has(file))
    .map(([file]) => ({ file, line: 0, code: 'unlisted', detail: '' }));
  // A course that cannot be read names no files at all.
  const problems = errors.length > 0 ? errors : unlisted;
  if (progress.length > 0) openProgress(progress, [...unread, ...problems]);
  else showProblems({ problems: [...unread, ...problems] });
}

function open(files: readonly TextFile[], unread: readonly Problem[]): void {
  const courses = files.filter(([, text]) => isCourse(text) && hasChapters(text));
  if (courses.length > 0) return openCourses(courses, files, unread);
  const experiments = files.filter(([, text]) => isExperiment(text));
  if (experiments.length > 0) {
    const cameAlone = openOthers(files, experiments, unread);
    return void fetchClicked(() => import('../authoring/experiment/openExperimentFiles.ts')).then(
      (code) => code?.openExperimentFiles(experiments, cameAlone),
    );
  }
  const lectures = files.filter(([, text]) => isLecture(text));
  if (lectures.length > 0) {
    const cameAlone = openOthers(files, lectures, unread);
    return void fetchClicked(() => import('../lectures/openLectureFiles.ts')).then((code) =>
      code?.openLectureFiles(Object.fromEntries(lectures), cameAlone),
    );
  }
  const progress = files.filter((file) => isProgressFile(...file));
  const lessons = files.filter((file) => !progress.includes(file));
  if (progress.length === 0 && unread.length > 0) return showProblems({ problems: unread });
  const isRefused = lessons.length > 0 && !addFolder(lessons);
  if (progress.length === 0) return showIndex();
  openProgress(progress, [...unread, ...(isRefused ? useFileProblems.getState() : [])]);
}

/** Adds lesson files to the index as a course, and shows progress files. `unread`: files without a text. */
export function openFiles(files: readonly TextFile[], unread: readonly Problem[] = []): void {
  if (!files.every((file) => isProgressFile(...file))) void askForPersistence();
  void loadDocuments().then(() => open(files, unread));
}

/** Opens the files of a file dialog. */
export function openChosen(files: readonly RawFile[]): void {
  const decoded = files.map((file) => decodeFolder([file]));
  openFiles(
    decoded.flatMap((read) => ('value' in read ? Object.entries(read.value) : [])),
    decoded.flatMap((read) => ('problems' in read ? read.problems : [])),
  );
}
