import { fileKindOf } from '../fileKindOf.ts';
import type { Lesson } from '../Lesson.ts';
import type { Problem, Read } from '../readDocument.ts';
import { normalized, readDocument, refusal, validate } from '../readDocument.ts';
import type { Folder, SourcedCourse } from '../readLesson.ts';
import { COURSE_FILE, isMarkdown, readCourse, readLesson } from '../readLesson.ts';
import type { CourseFile } from './CourseFile.ts';
import type { ItemHead } from './describeItem.ts';
import { ITEM_HEAD } from './describeItem.ts';
import type { LocatedCourse } from './readCourseFile.ts';
import { EMBEDDED_FILE, hasChapters, isCourseTooLarge, readCourseFile } from './readCourseFile.ts';
import { oneChapter } from './resolveCourse.ts';
import type { ItemKind } from './Syllabus.ts';

interface OwnItem {
  readonly kind: ItemKind;
  readonly head: ItemHead;
  readonly source: string;
  readonly lesson?: Lesson;
}

/** A teacher's course. `lessons` has only its own lessons. */
export interface OwnCourse extends SourcedCourse {
  /** The course with chapters, and with all of its own items in `files`. */
  readonly file: CourseFile;
  /** Its own items by file name. */
  readonly items: ReadonlyMap<string, OwnItem>;
}

/** What a course is checked for when it comes in. A saved one is listed without these checks and their code. */
export interface CourseChecks {
  /** The IDs of the built-in chapters. */
  readonly chapters: readonly string[];
  readonly problemsIn: (kind: 'lecture' | 'experiment', source: string) => readonly Problem[];
  /** The version before an edit. Its items are not read again. */
  readonly before?: OwnCourse | undefined;
}

function lessonItem(lesson: Lesson, source: string): OwnItem {
  return { kind: 'lesson', head: { ...lesson, chapters: [] }, source, lesson };
}

function readItem(source: string, checks?: CourseChecks): Read<OwnItem> {
  const kind =
    isMarkdown(normalized(source)) && /^tasks:/m.test(source) ? 'lesson' : fileKindOf(source);
  if (kind === 'lesson') {
    const read = readLesson(source);
    return 'value' in read ? { value: lessonItem(read.value, source) } : read;
  }
  const problems = checks?.problemsIn(kind, source) ?? [];
  if (problems.length > 0) return { problems };
  const doc = readDocument(normalized(source));
  const head = 'value' in doc ? validate(ITEM_HEAD, doc.value) : doc;
  return 'value' in head ? { value: { kind, head: head.value, source } } : head;
}

function withItems(written: CourseFile, items: OwnCourse['items']): OwnCourse {
  const lessons = [...items.values()].filter(({ lesson }) => lesson);
  const files = Object.fromEntries([...items].map(([name, { source }]) => [name, source]));
  return {
    id: written.id,
    title: written.title,
    about: written.about,
    lessons: lessons.map(({ lesson }) => lesson!),
    sources: lessons.map(({ source }) => source),
    file: items.size > 0 ? { ...written, files: { ...written.files, ...files } } : written,
    items,
  };
}

function readLessonList(folder: Folder): Read<OwnCourse> {
  const read = readCourse(folder);
  if ('problems' in read) return read;
  const items = new Map(
    read.value.lessons.map((lesson, index) => {
      const source = read.value.sources[index]!;
      return [`${lesson.id}.${isMarkdown(source) ? 'md' : 'yaml'}`, lessonItem(lesson, source)];
    }),
  );
  return { value: withItems(oneChapter(read.value, [...items.keys()]), items) };
}

function unknownChapters({ file, lineOf }: LocatedCourse, known: readonly string[]): Problem[] {
  return file.chapters.flatMap(({ use }, index) =>
    use === undefined || known.includes(use)
      ? []
      : { line: lineOf(['chapters', index, 'use']), code: 'noChapter', detail: known.join(', ') },
  );
}

function readChapters(folder: Folder, checks?: CourseChecks): Read<OwnCourse> {
  if (isCourseTooLarge(Object.values(folder))) return refusal('courseTooLarge');
  const course = readCourseFile(folder[COURSE_FILE]!);
  if ('problems' in course) return course;
  const { file, ownNames, lineOf } = course.value;
  const lines = normalized(folder[COURSE_FILE]!).split('\n');
  const placed = (problem: Problem, name: string): Problem => {
    if (file.files?.[name] === undefined) return { ...problem, file: name };
    const line = lineOf(['files', name]);
    return { ...problem, line: line + (EMBEDDED_FILE.test(lines[line - 1]!) ? problem.line : 0) };
  };
  const items = new Map<string, OwnItem>();
  const inItems = [...ownNames].flatMap(([name, path]): readonly Problem[] => {
    const source = file.files?.[name] ?? folder[name];
    if (source === undefined) return [{ line: lineOf(path), code: 'notInCourse', detail: name }];
    const known = checks?.before?.items.get(name);
    const read = known?.source === source ? { value: known } : readItem(source, checks);
    if ('problems' in read) return read.problems.map((problem) => placed(problem, name));
    const { kind, head } = read.value;
    if ([...items.values()].some((other) => other.kind === kind && other.head.id === head.id))
      return [{ line: lineOf(path), code: 'twice', detail: head.id }];
    items.set(name, read.value);
    return [];
  });
  const problems = [...(checks ? unknownChapters(course.value, checks.chapters) : []), ...inItems];
  return problems.length > 0 ? { problems } : { value: withItems(file, items) };
}

/** Reads a folder that has a `course.yaml` of either format, or only lessons. */
export function readOwnCourse(folder: Folder, checks?: CourseChecks): Read<OwnCourse> {
  if (!hasChapters(folder[COURSE_FILE] ?? '')) return readLessonList(folder);
  const read = readChapters(folder, checks);
  if ('value' in read) return read;
  return { problems: read.problems.map((problem) => ({ file: COURSE_FILE, ...problem })) };
}
