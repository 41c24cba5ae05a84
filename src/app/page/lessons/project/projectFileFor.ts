import { writtenObjects } from '../../../../kubectl/apply/fieldPlace.ts';
import type { Lesson } from '../../../../lessons/Lesson.ts';
import type { ProjectFiles } from '../../../../lessons/project.ts';
import { referenceFiles, withSupplied } from '../../../../lessons/project.ts';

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
