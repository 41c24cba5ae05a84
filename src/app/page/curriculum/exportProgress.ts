import { writeProgress } from '../../../lessons/Progress.ts';
import { download } from '../../base/kit/download.ts';
import { courseOutline, useCatalogue } from './catalogue.ts';
import { useProgress } from './progress.ts';

/** Downloads the visitor's progress, with the outlines of the courses that are not built in. */
export function exportProgress(): void {
  const own = useProgress.getState();
  const name = ['kubarium-progress', own.name.trim()].filter(Boolean).join('-');
  const { courses } = useCatalogue.getState();
  const outlines = courses.flatMap((c) => (c.folder ? [courseOutline(c)] : []));
  download(`${name}.json`, writeProgress(own, outlines));
}
