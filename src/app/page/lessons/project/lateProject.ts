import { fetchClicked } from '../../../base/kit/fetchLate.ts';
import { late } from '../../../base/kit/late.tsx';
import type { Entry } from '../../curriculum/catalogue.ts';

// Only writing lessons download these.

export const Example = late(async () => (await import('./Example.tsx')).Example);

export const ExamplePane = late(async () => (await import('./ExamplePane.tsx')).ExamplePane);

export const ProjectStart = late(async () => (await import('./ProjectStart.tsx')).ProjectStart);

export const SolutionFiles = late(async () => (await import('./SolutionFiles.tsx')).SolutionFiles);

/** Fetches the parts of a writing lesson, so that none moves the task's text when it arrives. */
export async function prepareProject(entry: Entry | undefined): Promise<void> {
  if (entry?.lesson.project)
    await Promise.all(
      [Example, ExamplePane, ProjectStart, SolutionFiles].map((part) => part.prepare()),
    );
}

/** Downloads the learner's files. */
export async function downloadFiles(entry: Entry): Promise<void> {
  (await fetchClicked(() => import('./downloadProjects.ts')))?.downloadProjects(entry);
}
