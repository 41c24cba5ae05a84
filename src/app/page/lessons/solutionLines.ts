import type { Translate } from '../../base/kit/translate.ts';
import type { Lesson, Step, Task } from '../../../course/lessons/Lesson.ts';

/** Returns each step of a task's solution as a command for the terminal, or else as a comment. */
export function solutionLines(
  task: Task,
  { files }: Lesson,
  t: Translate<'lessons'>,
): readonly string[] {
  const lineOf = (step: Step): string => {
    const { run, apply, fault, mode, load, stopLoad, image, description, wait } = step;
    if (run) return run;
    if (apply && apply !== task.open && files[apply])
      return `kubectl apply -f - <<'EOF'\n${files[apply].trim()}\nEOF`;
    if (apply) return `# ${t('step.apply', { name: apply })}`;
    if (image) return `image set ${image} ${description}`;
    if (stopLoad) return `# ${t('step.stopLoad')}`;
    if (fault) return `# ${t(`step.${fault.kind}`)}: ${fault.target}`;
    if (load) return `# ${t('step.load', { address: load })}`;
    return `# ${mode ? t('step.mode', { mode }) : t('step.wait', { seconds: wait })}`;
  };
  return task.solution.map(lineOf);
}
