import type { Attempt } from '../../../course/lessons/Attempt.ts';
import { isInFolder } from '../../../course/lessons/lessonFolder.ts';
import type { Outcome } from '../../../course/lessons/runCommand.ts';
import { NARROW } from '../../base/kit/useMedia.ts';
import { handedIn } from '../../base/session/handedIn.ts';
import { session } from '../../base/session/session.ts';
import { setVerdicts, showEditor } from '../../base/stores/editorStore.ts';
import { usePanes } from '../../base/stores/paneStore.ts';
import { markApplied } from '../../panels/editor/apply/applying.ts';
import { changedLines } from '../../panels/editor/change/changeManifest.ts';
import { followUndo } from '../../panels/editor/change/followUndo.ts';
import { clearCommandNote, noteCommand } from '../../panels/editor/apply/commandNote.ts';
import { keepCopy } from '../../panels/editor/files/deletedFiles.ts';
import { offerChange, setLessonFiles, usePlayer } from './playerStore.ts';
import { solveInEditor } from './solveInEditor.ts';
import { translateOutcome } from './translateOutcome.ts';

/** Runs a task's solution. Its files then count as applied, and Undo restores their text. */
export async function showSolution(attempt: Attempt, index: number): Promise<Outcome> {
  const begunAt = session.now;
  clearCommandNote();
  const { outcome, files } = await solveInEditor(attempt, index);
  for (const { file, text } of files) {
    followUndo(file, text, begunAt);
    markApplied(file.id, text);
    setVerdicts(file.id, []);
    const { opened } = usePlayer.getState();
    const unedited = opened.find((own) => own.id === file.id && own.text === file.text);
    // A solution is not the learner's work, so resetting the task discards it.
    if (unedited) setLessonFiles(opened.map((own) => (own === unedited ? { ...own, text } : own)));
    if ((!unedited || unedited.isUsers) && file.text !== text)
      keepCopy([[file.name, file.text]], 'replaced');
  }
  const changed = files.findLast(({ file, text }) => file.text !== text);
  if (!changed) return translateOutcome(outcome);
  const lines = changedLines(changed.file.text, changed.text);
  // The editor must not take the place of the terminal, or of the task on a phone.
  const hasRoom = handedIn().isBlock
    ? !window.matchMedia(NARROW).matches
    : usePanes.getState().visible.includes('editor');
  // The solution's own commands write the files in the lesson's folder.
  if (hasRoom && !isInFolder(changed.file.name, attempt.lesson.project))
    noteCommand('', 'editor:solved');
  if (hasRoom) showEditor();
  else if (lines.length > 0) offerChange({ ...changed.file, text: changed.text }, lines);
  return translateOutcome(outcome);
}
