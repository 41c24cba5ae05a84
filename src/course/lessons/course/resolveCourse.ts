import type { ChapterEntry, CourseFile } from './CourseFile.ts';
import type { CourseChapter, CourseItem, ItemKind, Phase, Syllabus } from './Syllabus.ts';
import { MAIN_PHASES } from './Syllabus.ts';

/** What the names in a course file refer to. */
interface Library {
  /** By key for built-in items, and by file name for the course's own. */
  readonly items: ReadonlyMap<string, CourseItem>;
  readonly chapters: readonly CourseChapter[];
}

function unavailable(key: string): CourseItem {
  const [kind, id] = key.split('/') as [ItemKind, string];
  return { key, kind, id, title: id, isUnavailable: true };
}

function resolveChapter(
  entry: ChapterEntry,
  { items, chapters }: Library,
  edition: number,
): CourseChapter {
  const used = chapters.find(({ id }) => id === entry.use);
  const lists = (edition === 1 && used?.firstEdition) || used;
  const itemsIn = (phase: Phase): readonly CourseItem[] =>
    entry[phase]?.map((name) => items.get(name) ?? unavailable(name)) ?? lists?.[phase] ?? [];
  const { id = entry.use!, part, question = used?.question, about = used?.about } = entry;
  return {
    id,
    title: entry.title ?? used?.title ?? id,
    ...(part && { part }),
    ...(question && { question }),
    ...(about && { about }),
    needs: entry.needs ?? used?.needs ?? [],
    misconceptions: entry.misconceptions ?? used?.misconceptions ?? [],
    understand: itemsIn('understand'),
    predict: itemsIn('predict'),
    practice: itemsIn('practice'),
    fix: itemsIn('fix'),
    build: itemsIn('build'),
    optional: itemsIn('optional'),
    ...(MAIN_PHASES.every((phase) => !entry[phase]) && { firstEdition: lists?.firstEdition }),
  };
}

/** A part whose first chapter is hidden begins with the next one. */
function shownChapters(entries: readonly ChapterEntry[]): readonly ChapterEntry[] {
  const shown: ChapterEntry[] = [];
  let part: ChapterEntry['part'];
  for (const entry of entries) {
    part = entry.part ?? part;
    if (entry.hidden) continue;
    shown.push({ ...entry, part });
    part = undefined;
  }
  return shown;
}

/** Replaces the names in a course by the chapters and items that they refer to. */
export function resolveCourse(
  { id, title, about, edition = 1, chapters }: CourseFile,
  library: Library,
): Syllabus {
  const resolved = shownChapters(chapters).map((entry) => resolveChapter(entry, library, edition));
  return { id, title, ...(about && { about }), chapters: resolved };
}

/** Returns a list of lessons, as earlier releases had them, as a course of one chapter. */
export function oneChapter(
  { id, title, about }: Pick<CourseFile, 'id' | 'title' | 'about'>,
  practice: string[],
): CourseFile {
  return { id, title, chapters: [{ id, title, ...(about && { about }), practice }] };
}
