import type { Lesson } from '../../../lessons/Lesson.ts';

/**
 * Returns the terminal of a task that needs neither the editor nor the inspector. The task that names
 * the terminal decides its size, so that the room stays: large for troubleshooting and for work on a
 * node. Otherwise the picture is the subject, and gets the space.
 */
export function terminalFor({ tasks, causes }: Lesson, index: number): 'none' | 'small' | 'large' {
  const named = tasks.slice(0, index + 1).findLastIndex((t) => t.panel ?? t.view);
  const first = tasks[named];
  if (first?.panel !== 'terminal') return 'none';
  if (tasks.slice(named, index + 1).some((t) => t.open ?? t.line ?? t.select)) return 'none';
  // A fault whose cause is hidden takes many commands to find, however few repair it.
  if ((first.causes ?? causes) === 'hidden') return 'large';
  const commands = first.solution.flatMap((step) => step.run ?? []);
  return commands.some((command) => command.startsWith('ssh ')) ? 'large' : 'small';
}

/** Returns whether a task is done in the inspector or in a panel, while the editor has had no file yet. */
export function isClicked({ tasks }: Lesson, index: number): boolean {
  const past = tasks.slice(0, index + 1);
  return past.some((t) => t.select ?? t.panel) && !past.some((t) => t.open ?? t.line);
}
