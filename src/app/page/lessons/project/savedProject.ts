import { checksumOf } from '../../../../course/lessons/course/revision.ts';
import type { ProjectFiles } from '../../../../course/lessons/project.ts';
import { hasText, isSameFolder, referenceFiles } from '../../../../course/lessons/project.ts';
import {
  documentsOf,
  replaceDocument,
  saveDocument,
  timeOfChange,
} from '../../../base/documents/documents.ts';
import { loadDocuments } from '../../../base/documents/loadDocuments.ts';
import type { SavedDocument } from '../../../base/documents/SavedDocument.ts';
import { plainTitle } from '../../../base/kit/plainTitle.ts';
import { storage } from '../../../base/kit/storage.ts';
import { handedIn } from '../../../base/session/handedIn.ts';
import type { Entry } from '../../curriculum/catalogue.ts';
import { DRAFT, entriesOf, useCatalogue } from '../../curriculum/catalogue.ts';
import { isOfCurrentLearner, setProgress, useProgress } from '../../curriculum/progress.ts';
import { folderIn } from '../../curriculum/readSavedCourse.ts';

/** Another course, or the next person at this computer, has other keys. */
function keyOf({ course, lesson }: Entry, learner: string): string {
  return [learner, course, lesson.id, lesson.project].join('/');
}

/** The page around an embed must not get at the learner's files. */
function isSaved({ course, lesson }: Entry): boolean {
  return lesson.project !== undefined && course !== DRAFT && !handedIn().isBlock;
}

function documentOf(entry: Entry): SavedDocument | undefined {
  return documentsOf('project').findLast(({ key }) => {
    const [learner = ''] = key.split('/');
    return isSaved(entry) && key === keyOf(entry, learner) && isOfCurrentLearner({ learner });
  });
}

/** Returns what the learner last wrote in a lesson. */
export function savedFiles(entry: Entry): ProjectFiles | undefined {
  const document = documentOf(entry);
  return document && folderIn(document);
}

function writingLessons({ course }: Entry): readonly Entry[] {
  const listed = useCatalogue.getState().courses.filter(({ id }) => id === course);
  return listed.flatMap(entriesOf).filter(({ lesson }) => lesson.project);
}

/** Returns the writing lessons that come before a lesson in its course. */
export function earlierLessons(entry: Entry): readonly Entry[] {
  const all = writingLessons(entry);
  return all.slice(
    0,
    Math.max(
      0,
      all.findIndex(({ lesson }) => lesson.id === entry.lesson.id),
    ),
  );
}

/** Returns each project of a lesson's course as far as the learner has written it. One that they have skipped has the reference files. */
export function courseProjects(entry: Entry): ReadonlyMap<string, ProjectFiles> {
  const projects = new Map<string, ProjectFiles>();
  for (const { lesson } of earlierLessons(entry))
    projects.set(lesson.project!, referenceFiles(lesson, lesson.tasks.length));
  for (const other of writingLessons(entry)) {
    const files = savedFiles(other);
    if (files) projects.set(other.lesson.project!, files);
  }
  return projects;
}

/** Returns the files of the course's earlier projects, if a lesson begins a new one. */
export function earlierProjects(entry: Entry): ProjectFiles {
  const earlier = new Set(earlierLessons(entry).map(({ lesson }) => lesson.project));
  if (earlier.has(entry.lesson.project)) return {};
  const folders = [...courseProjects(entry)].filter(([project]) => earlier.has(project));
  return Object.fromEntries(folders.flatMap(([, files]) => Object.entries(files)));
}

function carriedDocument(entry: Entry): SavedDocument | undefined {
  return earlierLessons(entry)
    .filter(({ lesson }) => lesson.project === entry.lesson.project)
    .map(documentOf)
    .findLast(Boolean);
}

/** Returns the learner's files from the nearest earlier lesson of the same project. */
export function carriedFiles(entry: Entry): ProjectFiles | undefined {
  const document = carriedDocument(entry);
  return document && folderIn(document);
}

/** Returns whether the learner has worked on the files that a lesson carries since they last wrote in it. */
export function hasNewerStart(entry: Entry): boolean {
  return (carriedDocument(entry)?.at ?? 0) > (documentOf(entry)?.at ?? Infinity);
}

/** Resolves to the learner's folder before each task up to this one, unless the reference files must stand in. */
export async function savedStages(
  entry: Entry,
  task: number,
): Promise<readonly ProjectFiles[] | undefined> {
  if (!isSaved(entry)) return undefined;
  await loadDocuments();
  const [carried, own] = [carriedFiles(entry), savedFiles(entry)];
  if (task === 0) return carried && [carried];
  return (
    own && [carried ?? referenceFiles(entry.lesson, 0), ...Array.from({ length: task }, () => own)]
  );
}

/** Saves a lesson's folder. A saved version other than the one that was `edited` goes to the trash. */
export function saveProject(entry: Entry, files: ProjectFiles, edited: ProjectFiles): void {
  const before = documentOf(entry);
  const has = (folder: ProjectFiles): boolean => !!before && isSameFolder(folderIn(before), folder);
  if (!isSaved(entry) || !hasText(files) || has(files)) return;
  if (!useProgress.getState().id) setProgress({});
  (!before || has(edited) ? saveDocument : replaceDocument)({
    kind: 'project',
    key: before?.key ?? keyOf(entry, useProgress.getState().id!),
    name: `${entry.lesson.project} · ${plainTitle(entry.lesson.title)}`,
    files: Object.entries(files).map(([name, content]) => ({ name, content })),
  });
}

const LAST_EDIT_KEY = 'kubarium.lastEdit.1';

function checksum(entry: Entry, files: ProjectFiles): string {
  const text = JSON.stringify(files, Object.keys(files).toSorted());
  return checksumOf(keyOf(entry, useProgress.getState().id ?? '') + text);
}

/** Notes an edit at once, because a page that is reloaded or closed cannot wait for its database. */
export function noteEdit(entry: Entry, files: ProjectFiles): void {
  const edit = { at: timeOfChange(), checksum: checksum(entry, files) };
  if (isSaved(entry)) storage.write(LAST_EDIT_KEY, JSON.stringify(edit));
}

/** Returns whether a lesson's folder has the last edit in this browser, and the saved one is older. */
export function hasUnsavedEdit(entry: Entry, files: ProjectFiles): boolean {
  const edit = storage.readJson(LAST_EDIT_KEY) as Record<string, unknown> | null | undefined;
  const isLater = Number(edit?.['at']) > (documentOf(entry)?.at ?? 0);
  return isLater && edit?.['checksum'] === checksum(entry, files);
}
