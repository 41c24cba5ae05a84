import { writtenObjects } from '../../../../clients/kubectl/apply/fieldPlace.ts';
import type { Lesson } from '../../../../course/lessons/Lesson.ts';
import type { ProjectFiles } from '../../../../course/lessons/project.ts';
import { referenceFiles, withSupplied } from '../../../../course/lessons/project.ts';

/** Returns the learner's file that a task means by `open`: the one with its first object, or else with its name. */
export function projectFileFor(
  lesson: Lesson,
  index: number,
  files: ProjectFiles,
): string | undefined {
  const task = lesson.tasks[index]!;
  const reference = withSupplied(referenceFiles(lesson, index), task)[task.open ?? ''] ?? '';
  const [key] = writtenObjects(reference, 'default').keys();
  const names = Object.keys(files);
  return (
    names.find((name) => key && writtenObjects(files[name]!, 'default').has(key)) ??
    names.find((name) => name === task.open)
  );
}
