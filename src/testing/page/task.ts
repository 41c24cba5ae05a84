import { clickId } from './actions.ts';
import { expectOne } from './expectShown.ts';
import { byId } from './queries.ts';

/** The pane with a lesson's task. */
export const task = byId('region/task');

/** Presses Do it for me, and waits until the task is done. */
export async function solveTask(): Promise<void> {
  await expectOne(task).toHaveAttribute('data-phase', 'open');
  await clickId('lesson/help');
  await expectOne(task).toHaveAttribute('data-phase', 'done');
}
