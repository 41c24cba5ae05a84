import { session } from '../../../base/session/session.ts';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import { endDraft } from '../../../base/stores/draftStore.ts';
import type { EditorFile, Verdict } from '../../../base/stores/editorStore.ts';
import { setVerdicts, useEditor } from '../../../base/stores/editorStore.ts';
import { reportFailure } from '../../../base/stores/failureStore.ts';
import { usePlayback } from '../../../base/stores/playback.ts';
import { markApplied } from '../apply/applying.ts';
import { rewriteFile } from '../opening/convertFile.ts';

/** A fix that was written into a file. */
interface Fix {
  readonly id: number;
  /** When it began, µs of the cluster's time. */
  readonly at: number;
  readonly before: string;
  readonly after: string;
  readonly verdicts: readonly Verdict[];
  /** After Undo: the branch that has the fix. */
  branch?: number | undefined;
}

const fixes: Fix[] = [];

/** Replaces a file's text and results, unless the user has edited it since. */
function swap(id: number, from: string, to: string, verdicts: readonly Verdict[]): void {
  if (!useEditor.getState().files.some((f) => f.id === id && f.text === from)) return;
  rewriteFile(id, to);
  // The user has asked for the cluster of that moment.
  endDraft();
  setVerdicts(id, verdicts);
  markApplied(id, to);
}

async function takeBack(branch: number): Promise<void> {
  const changedAt = await session.order({ ask: 'lastChange' });
  for (const fix of fixes.toReversed()) {
    if (fix.branch !== undefined || fix.at < changedAt) continue;
    fix.branch = branch;
    swap(fix.id, fix.after, fix.before, fix.verdicts);
  }
}

/** Changes the files at every Undo and Redo from now on. */
function followHistory(): void {
  usePlayback.subscribe(({ undone }, was) => {
    if (undone && !was.undone) takeBack(undone.branch).catch(reportFailure);
  });
  useCluster.subscribe(({ past }, was) => {
    if (!past || past.branch === was.past?.branch) return;
    for (const fix of fixes.filter((f) => f.branch === past.branch)) {
      fix.branch = undefined;
      swap(fix.id, fix.before, fix.after, []);
    }
  });
}

/** Lets Undo and Redo of a change of the cluster, which began `at` that time, change a file too. */
export function followUndo(
  { id, text: before }: EditorFile,
  after: string,
  at = session.now,
): void {
  if (fixes.length === 0) followHistory();
  fixes.push({ id, at, before, after, verdicts: useEditor.getState().verdicts[id] ?? [] });
}
