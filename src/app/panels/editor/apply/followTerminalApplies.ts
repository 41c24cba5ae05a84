import { fetchLate } from '../../../base/kit/fetchLate.ts';
import { endedLine } from '../../../base/session/scriptJournal.ts';
import { useEditor } from '../../../base/stores/editorStore.ts';
import { reportFailure } from '../../../base/stores/failureStore.ts';
import { rejectionsIn } from '../../../base/stores/rejections.ts';

/** Checks the editor's errors again after each `kubectl apply` in the terminal. Called once. */
export function followTerminalApplies(): void {
  endedLine.subscribe(({ text, files }) => {
    // The command may be in a shell script that the line has read.
    const applies = [text, ...Object.values(files)].some((one) => /\bapply\b/.test(one));
    if (!applies || rejectionsIn(useEditor.getState()).length === 0) return;
    fetchLate(() => import('../change/dropResolved.ts'))
      .then(({ dropResolved }) => dropResolved())
      .catch(reportFailure);
  });
}
