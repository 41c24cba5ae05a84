import type { Attempt, LessonPort, TaskStatus } from './Attempt.ts';
import type { TaskRecord } from './TaskRecord.ts';
import { setSharedFiles, sharedFiles } from './lessonFolder.ts';

/**
 * Returns what takes a learner towards the end of an open task. A solution is written for the cluster that
 * the earlier solutions leave, so after any change by the learner it is only sure to work after a reset.
 */
export function wayOn({
  phase,
  hasChanged,
  hasOwnFiles,
  writesFiles,
}: TaskStatus): 'solve' | 'forward' | 'reset' {
  if (phase === 'open') return hasChanged || (hasOwnFiles && writesFiles) ? 'reset' : 'solve';
  return phase === 'stuck' ? 'reset' : 'forward';
}

/** Puts back the cluster and the lesson's folder. Resolves to the records with which the attempt goes on. */
export type UndoReset = () => Promise<TaskRecord[]>;

/** Keeps an attempt as it is, before its task is prepared again on a new cluster. */
export async function holdAttempt(
  { records, lesson }: Attempt,
  port: LessonPort,
): Promise<UndoReset> {
  const files = sharedFiles(port.files, lesson.project);
  await port.order({ ask: 'holdCluster' });
  return async () => {
    await port.order({ ask: 'openHeld' });
    setSharedFiles(port.files, files, lesson.project);
    return records;
  };
}
