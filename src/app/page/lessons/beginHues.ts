import type { Lesson } from '../../../course/lessons/Lesson.ts';
import type { ProjectFiles } from '../../../course/lessons/project.ts';
import { referenceFiles } from '../../../course/lessons/project.ts';
import { workloadsIn } from '../../../course/lessons/workloadsIn.ts';
import { workloadNamed } from '../../base/stores/workloads.ts';
import { setHuesAside } from './switchHues.ts';

/**
 * Begins the hues of a lesson. If two names want the same hue, the earlier one in the project's files
 * gets it. A project grows at its end, so that is the same workload in all of its lessons.
 */
export function beginHues(lesson: Lesson, own: ProjectFiles = {}): void {
  setHuesAside();
  if (!lesson.project) return;
  const texts = [own, referenceFiles(lesson, lesson.tasks.length)].flatMap(Object.values<string>);
  for (const { namespace, name } of texts.flatMap(workloadsIn)) workloadNamed(namespace, name);
}
