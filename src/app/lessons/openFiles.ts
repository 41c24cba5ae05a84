import { readProgress } from '../../lessons/Progress.ts';
import type { Folder } from '../../lessons/readLesson.ts';
import { addCourse, showIndex, showProblems } from './catalogue.ts';
import { useImported } from './progress.ts';

/** Shows a progress file, or adds lesson files to the index as a course. */
export function openFiles(folder: Folder): void {
  const [file = '', ...others] = Object.keys(folder);
  if (others.length > 0 || !file.endsWith('.json')) {
    if (addCourse({ value: folder })) showIndex();
    return;
  }
  const read = readProgress(folder[file]!);
  showProblems(read);
  if ('problems' in read) return;
  useImported.setState(read.value, true);
  showIndex('progress');
}
