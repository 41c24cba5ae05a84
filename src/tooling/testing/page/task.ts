import { click, clickId } from './actions.ts';
import { expectOne } from './expectShown.ts';
import { byId, byRole } from './queries.ts';

/** The pane with a lesson's task. */
export const task = byId('region/task');

/** Chooses an entry of the lesson's menu. */
export async function chooseInTask(id: string): Promise<void> {
  await clickId('lesson/menu');
  await click(byId(`lesson/${id}`, byRole('menu')));
}

/** Chooses Do it for me, and waits until the task is done. */
export async function solveTask(): Promise<void> {
  await expectOne(task).toHaveAttribute('data-phase', 'open');
  await chooseInTask('help');
  await expectOne(task).toHaveAttribute('data-phase', 'done');
}
