import type { ChapterEntry, CourseFile } from '../course/CourseFile.ts';
import type { CourseChapter, Phase } from '../course/Syllabus.ts';
import { PHASES } from '../course/Syllabus.ts';
import { isMarkdown } from '../readLesson.ts';
import { unusedId } from './unusedId.ts';

// Each edit returns a new course file. A chapter keeps its `use`, and gains only the fields that changed.

/** A list of items in a course. */
export interface ItemList {
  readonly chapter: CourseChapter;
  readonly phase: Phase;
}

const chapterId = ({ id, use }: ChapterEntry): string => id ?? use!;

const namesIn = ({ chapter, phase }: ItemList): string[] =>
  chapter[phase].map(({ file, key }) => file ?? key);

/** Drops the files that no chapter lists. */
export function withoutUnusedFiles(file: CourseFile): CourseFile {
  const used = new Set(
    file.chapters.flatMap((entry) => PHASES.flatMap((phase) => entry[phase] ?? [])),
  );
  const files = Object.entries(file.files ?? {}).filter(([name]) => used.has(name));
  return { ...file, files: Object.fromEntries(files) };
}

/** If the chapter begins a part, the next one then does. */
function withoutEntry(chapters: readonly ChapterEntry[], index: number): ChapterEntry[] {
  return chapters
    .toSpliced(index, 1)
    .map((entry, i) =>
      i === index ? { ...entry, part: entry.part ?? chapters[index]!.part } : entry,
    );
}

/** Sets fields of a chapter. */
export function changeChapter(file: CourseFile, id: string, fields: ChapterEntry): CourseFile {
  const chapters = file.chapters.map((entry) =>
    chapterId(entry) === id ? { ...entry, ...fields } : entry,
  );
  return withoutUnusedFiles({ ...file, chapters });
}

/** Appends a chapter, with a number after its ID if that is taken. */
export function addChapter(file: CourseFile, entry: ChapterEntry): CourseFile {
  const id = unusedId(chapterId(entry), file.chapters.map(chapterId));
  return { ...file, chapters: [...file.chapters, id === entry.use ? entry : { ...entry, id }] };
}

/** Removes a chapter, and the files that only it lists. */
export function removeChapter(file: CourseFile, index: number): CourseFile {
  return withoutUnusedFiles({ ...file, chapters: withoutEntry(file.chapters, index) });
}

/** Moves a chapter. It joins the part of the chapter whose place it takes. */
export function moveChapter(file: CourseFile, from: number, to: number): CourseFile {
  const chapters = withoutEntry(file.chapters, from);
  const part = to < from ? chapters[to]!.part : undefined;
  if (part) chapters[to] = { ...chapters[to], part: undefined };
  return { ...file, chapters: chapters.toSpliced(to, 0, { ...file.chapters[from], part }) };
}

/** Appends the items that a list does not have yet. */
export function addItems(file: CourseFile, list: ItemList, names: readonly string[]): CourseFile {
  return changeChapter(file, list.chapter.id, {
    [list.phase]: [...new Set([...namesIn(list), ...names])],
  });
}

/** Removes an item from a list, and its file if no other list has it. */
export function removeItem(file: CourseFile, list: ItemList, index: number): CourseFile {
  return changeChapter(file, list.chapter.id, { [list.phase]: namesIn(list).toSpliced(index, 1) });
}

/** Moves an item to another index, or to the end of another phase. */
export function moveItem(
  file: CourseFile,
  list: ItemList,
  from: number,
  to: number | Phase,
): CourseFile {
  const names = namesIn(list);
  const moved = names.splice(from, 1);
  if (typeof to !== 'number')
    return removeItem(addItems(file, { ...list, phase: to }, moved), list, from);
  return changeChapter(file, list.chapter.id, { [list.phase]: names.toSpliced(to, 0, ...moved) });
}

/** Copies the teacher's own items into a course. One with a `name` replaces that file. */
export function addOwnItems(
  file: CourseFile,
  list: ItemList,
  items: readonly {
    readonly id: string;
    readonly source: string;
    readonly name?: string | undefined;
  }[],
): CourseFile {
  const files = { ...file.files };
  const names = items.map(({ id, source, name: replaced }) => {
    const taken = Object.keys(files).map((name) => name.replace(/\.\w+$/, ''));
    const name =
      replaced ?? `${unusedId(id, ['course', ...taken])}.${isMarkdown(source) ? 'md' : 'yaml'}`;
    files[name] = source;
    return name;
  });
  return addItems({ ...file, files }, list, names);
}

/** Returns the IDs of the chapters that one builds on, but that do not come before it. */
export function missingNeeds(
  chapters: readonly CourseChapter[],
  { id, needs }: CourseChapter,
): readonly string[] {
  const ids = chapters.map((chapter) => chapter.id);
  return needs.filter((needed) => !ids.slice(0, ids.indexOf(id)).includes(needed));
}
