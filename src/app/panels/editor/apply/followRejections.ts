import type { Finding } from '../../../../protocol/problems.ts';
import { fetchLate } from '../../../base/kit/fetchLate.ts';
import { endedLine } from '../../../base/session/scriptJournal.ts';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import { controlPlaneOutage } from '../../../base/stores/controlPlaneOutage.ts';
import { useEditor } from '../../../base/stores/editorStore.ts';
import { reportFailure } from '../../../base/stores/failureStore.ts';
import { useProblems } from '../../../base/stores/problemStore.ts';
import { rejectionsIn } from '../../../base/stores/rejections.ts';
import type * as Dropping from '../change/dropResolved.ts';

function drop(some: (dropping: typeof Dropping) => unknown): void {
  if (rejectionsIn(useEditor.getState()).length === 0) return;
  fetchLate(() => import('../change/dropResolved.ts'))
    .then(some)
    .catch(reportFailure);
}

const isAboutWebhook = ({ id }: Finding): boolean => id === 'webhook-fails';

/**
 * Ends the editor's errors with their causes: after a `kubectl apply` in the terminal, and when the
 * control plane or a webhook works again. Called once.
 */
export function followRejections(): void {
  endedLine.subscribe(({ text, files }) => {
    // The command may be in a shell script that the line has read.
    if ([text, ...Object.values(files)].some((one) => /\bapply\b/.test(one)))
      drop(({ dropResolved }) => dropResolved());
  });
  useCluster.subscribe((now, was) => {
    if (now.components !== was.components && controlPlaneOutage(was) && !controlPlaneOutage(now))
      drop(({ dropErrors }) => dropErrors('controlPlane'));
  });
  useProblems.subscribe((now, was) => {
    if (was.some(isAboutWebhook) && !now.some(isAboutWebhook))
      drop(({ dropErrors }) => dropErrors('webhook'));
  });
}
