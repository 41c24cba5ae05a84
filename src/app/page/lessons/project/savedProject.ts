import type { ProjectFiles } from '../../../../lessons/project.ts';
import { hasText, isSameFolder, referenceFiles } from '../../../../lessons/project.ts';
import {
  documentsOf,
  findDocument,
  replaceDocument,
  saveDocument,
} from '../../../base/documents/documents.ts';
import { loadDocuments } from '../../../base/documents/loadDocuments.ts';
import type { SavedDocument } from '../../../base/documents/SavedDocument.ts';
import { plainTitle } from '../../../base/kit/plainTitle.ts';
import { handedIn } from '../../../base/session/handedIn.ts';
import type { Entry } from '../../curriculum/catalogue.ts';
import { DRAFT, entriesOf, useCatalogue } from '../../curriculum/catalogue.ts';
import { isFormerLearner, setProgress, useProgress } from '../../curriculum/progress.ts';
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
    return isSaved(entry) && key === keyOf(entry, learner) && !isFormerLearner(learner);
  });
}

/** Returns what the learner last wrote in a lesson. */
export function savedFiles(entry: Entry): ProjectFiles | undefined {
  const document = documentOf(entry);
  return document && folderIn(document);
}

/** Returns the writing lessons that come before one in its course. */
export function earlierLessons({ course, lesson }: Entry): readonly Entry[] {
  const all = useCatalogue
    .getState()
    .courses.filter(({ id }) => id === course)
    .flatMap(entriesOf);
  const index = all.findIndex((other) => other.lesson.id === lesson.id);
  return all.slice(0, Math.max(0, index)).filter((other) => other.lesson.project);
}

/** Returns the learner's files from the nearest earlier lesson of a project. */
export function carriedFiles(
  entry: Entry,
  project = entry.lesson.project,
): ProjectFiles | undefined {
  return earlierLessons(entry)
    .filter(({ lesson }) => lesson.project === project)
    .map(savedFiles)
    .findLast(Boolean);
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

/** Gives a course under its new key the folders that it lacks. They stay under the old one too, for Undo. */
export function copyProjects(from: string, course: string): void {
  for (const { kind, key: before, name, files } of documentsOf('project')) {
    const key = before.replace(`/${from}/`, `/${course}/`);
    if (!findDocument(kind, key)) saveDocument({ kind, key, name, files });
  }
}

/** Saves a lesson's folder, and returns that version's ID. Any version but the one that it `continues` goes to the trash. */
export function saveProject(
  entry: Entry,
  files: ProjectFiles,
  continues: string | undefined,
): string | undefined {
  if (!isSaved(entry) || !hasText(files)) return undefined;
  const before = documentOf(entry);
  if (before && isSameFolder(folderIn(before), files)) return before.id;
  if (!useProgress.getState().id) setProgress({});
  (before?.id === continues ? saveDocument : replaceDocument)({
    kind: 'project',
    key: before?.key ?? keyOf(entry, useProgress.getState().id!),
    name: `${entry.lesson.project} · ${plainTitle(entry.lesson.title)}`,
    files: Object.entries(files).map(([name, content]) => ({ name, content })),
  });
  return documentOf(entry)?.id;
}
