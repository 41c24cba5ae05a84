import type { Located, Path, Problem, Read } from '../readDocument.ts';
import {
  FILE_WITH_IMAGES_MAX,
  isTooLarge,
  normalized,
  parseLocated,
  refusal,
  validate,
  withHints,
  withoutBitmaps,
} from '../readDocument.ts';
import { readIndex } from '../readLesson.ts';
import type { CourseFile } from './CourseFile.ts';
import { CHAPTER_COURSE, OWN_FILE } from './CourseFile.ts';
import { PHASES } from './Syllabus.ts';

/** The most characters of a course with its own files, without their bitmaps. */
const COURSE_MAX = 2_000_000;

const OWN_FILES_MAX = 100;

/** The line with which an entry of `files` begins, if its lines follow unchanged. */
export const EMBEDDED_FILE = /^ +[^\s#:][^#:]{0,110}\.(?:ya?ml|md)['"]?: +\|/;

/** A course file with its positions. */
export interface LocatedCourse extends Pick<Located, 'lineOf'> {
  readonly file: CourseFile;
  /** The names of the course's own items, each with the path at which it is first listed. */
  readonly ownNames: ReadonlyMap<string, Path>;
}

/** Returns whether a course file has chapters, rather than the list of lessons of earlier releases. */
export function hasChapters(text: string): boolean {
  return /^\uFEFF?chapters?:/m.test(text) || (/^\s*\{/.test(text) && text.includes('"chapters":'));
}

/** Returns whether the texts of a course together exceed its limits. */
export function isCourseTooLarge(texts: readonly string[]): boolean {
  const length = texts.reduce((sum, text) => sum + text.length, 0);
  return length > FILE_WITH_IMAGES_MAX || withoutBitmaps(texts.join('')).length > COURSE_MAX;
}

/** Embedded files cost the parser little and have their own limit, so a file's limit applies to the rest. */
function withoutEmbeddedFiles(text: string): string {
  let keyIndent = Infinity;
  const lines = text.split('\n').map((line) => {
    const indent = line.search(/[^ ]/);
    if (indent < 0 || indent > keyIndent) return '';
    keyIndent = EMBEDDED_FILE.test(line) ? indent : Infinity;
    return line;
  });
  return lines.join('\n');
}

function ownNamesIn({ chapters }: CourseFile): ReadonlyMap<string, Path> {
  const names = new Map<string, Path>();
  for (const [number, chapter] of chapters.entries())
    for (const phase of PHASES)
      for (const [index, name] of (chapter[phase] ?? []).entries())
        if (OWN_FILE.test(name) && !names.has(name))
          names.set(name, ['chapters', number, phase, index]);
  return names;
}

function locate(doc: Located): Read<LocatedCourse> {
  const read = validate(CHAPTER_COURSE, doc);
  if ('problems' in read) return read;
  const { lineOf } = doc;
  const file = read.value;
  const ownNames = ownNamesIn(file);
  const excess = [...ownNames.values()][OWN_FILES_MAX];
  if (excess) return refusal('courseFiles', String(OWN_FILES_MAX), lineOf(excess));
  if (file.chapters.every(({ hidden }) => hidden))
    return refusal('allHidden', '', lineOf(['chapters']));
  const ids = file.chapters.map(({ id, use }) => id ?? use!);
  const problems = ids.flatMap((detail, index): readonly Problem[] =>
    ids.indexOf(detail) < index
      ? [{ line: lineOf(['chapters', index, 'id']), code: 'twice', detail }]
      : [],
  );
  return problems.length > 0 ? { problems } : { value: { file, ownNames, lineOf } };
}

/** Reads a course with chapters, without looking into its items. */
export function readCourseFile(source: string): Read<LocatedCourse> {
  if (isCourseTooLarge([source])) return refusal('courseTooLarge');
  const text = normalized(source);
  const outer = withoutEmbeddedFiles(text);
  if (isTooLarge(outer)) return refusal('tooLarge');
  const doc = parseLocated(text);
  return withHints(outer, 'problems' in doc ? doc : locate(doc.value));
}

/** Returns the names of the files that a course of either format expects in its folder. */
export function filesBeside(text: string): readonly string[] {
  const read = hasChapters(text) ? readCourseFile(text) : readIndex(text);
  if ('problems' in read) return [];
  if ('lessons' in read.value) return read.value.lessons;
  const { ownNames, file } = read.value;
  return [...ownNames.keys()].filter((name) => file.files?.[name] === undefined);
}
