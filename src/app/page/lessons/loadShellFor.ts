import { loadInFiles } from '../../../course/lessons/checks.ts';
import { loadShell, runsCommands } from '../../../course/lessons/runCommand.ts';
import { fetchClicked } from '../../base/kit/fetchLate.ts';

/**
 * Downloads the shell if a part of a lesson or a lecture needs it, as every project does. A failed
 * download can be retried here, but not in the middle of a step or a check.
 */
export async function loadShellFor(part: object, project?: string): Promise<void> {
  if (project !== undefined || runsCommands(part)) await fetchClicked(loadShell);
  if (project !== undefined) await fetchClicked(loadInFiles);
}
