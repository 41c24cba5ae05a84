import type { TFunction } from 'i18next';
import type { Lesson, Step, Task } from '../../lessons/Lesson.ts';

/** Returns the solution of a task as lines for the terminal. Other steps become comments. */
export function solutionText(task: Task, { files }: Lesson, t: TFunction): string {
  const lineOf = ({ run, apply, fault, mode, wait }: Step): string => {
    if (run) return run;
    if (apply && apply !== task.open && files[apply])
      return `kubectl apply -f - <<'EOF'\n${files[apply].trim()}\nEOF`;
    if (apply) return `# ${t('step.apply', { name: apply })}`;
    if (fault) return `# ${t(`step.${fault.kind}`)}: ${fault.target}`;
    return `# ${mode ? t('step.mode', { mode }) : t('step.wait', { seconds: wait })}`;
  };
  return task.solution.map(lineOf).join('\n');
}
