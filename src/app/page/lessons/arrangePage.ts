import type { Attempt, TaskStatus } from '../../../lessons/Attempt.ts';
import type { Lesson } from '../../../lessons/Lesson.ts';
import { isInFolder } from '../../../lessons/lessonFolder.ts';
import { fill } from '../../../lessons/variables.ts';
import { resetUnfolded } from '../../base/stores/applicationStore.ts';
import { panelNamed } from '../../base/stores/panels.ts';
import { LAPTOP, NARROW } from '../../base/kit/useMedia.ts';
import {
  activateFile,
  activateFileNamed,
  editorShown,
  openFile,
  setFiles,
  showEditor,
  useEditor,
} from '../../base/stores/editorStore.ts';
import type { EditorFile } from '../../base/stores/editorStore.ts';
import { setTaskLine } from '../../base/stores/taskLine.ts';
import {
  setNamedNamespace,
  setWithoutEditor,
  useLessonOpen,
} from '../../base/stores/lessonStore.ts';
import { selectWhenThere } from '../../base/stores/selectWhenThere.ts';
import { beginTyping } from '../../base/stores/panelPlaces.ts';
import { setDockOpen, setJob, showView, useView } from '../../base/stores/viewStore.ts';
import { isUsersChange, scripted } from '../../base/stores/workStore.ts';
import { setWatching } from '../../base/stores/useEditorFolded.ts';
import { wantPicture } from '../../panels/editor/apply/besideApply.ts';
import { keepCopy } from '../../panels/editor/files/deletedFiles.ts';
import { dropBlankFile } from './ownFiles.ts';
import { setLessonFiles, usePlayer, taskView } from './playerStore.ts';
import { newClusterDrawn } from './spareProfile.ts';
import { isClicked, terminalFor } from './terminalFor.ts';
import { navigate } from '../../base/screen/navigate.ts';
import { currentScreen } from '../../base/screen/currentScreen.ts';
import type { Screen } from '../../base/screen/Screen.ts';
import { oneSpelling } from '../../base/picture/oneSpelling.ts';

// Every file that appears during a lesson belongs to it, also those that the terminal writes.
useEditor.subscribe((now, was) => {
  if (!useLessonOpen.getState() || now.files.length <= was.files.length) return;
  const known = new Set(was.files.map((f) => f.id));
  const added = now.files
    .filter((f) => !known.has(f.id))
    .map(({ id, text }) => ({ id, text, isUsers: isUsersChange() }));
  setLessonFiles([...usePlayer.getState().opened, ...added]);
});

editorShown.subscribe(() => setWithoutEditor(false));

/** Removes the files of a lesson, or only the unchanged ones. Those with the user's text can be restored. */
export function closeLessonFiles(which: 'all' | 'unchanged'): void {
  const { files } = useEditor.getState();
  const texts = new Map(files.map(({ id, text }) => [id, text]));
  const open = usePlayer.getState().opened.filter(({ id }) => texts.has(id));
  const changed = open.filter(({ id, text }) => texts.get(id) !== text);
  const leaving = new Map(
    open.filter((f) => which === 'all' || !changed.includes(f)).map(({ id, text }) => [id, text]),
  );
  const addedByUser = new Set(open.filter(({ isUsers }) => isUsers).map(({ id }) => id));
  const own = files.filter(
    ({ id, text }) => leaving.has(id) && (leaving.get(id) !== text || addedByUser.has(id)),
  );
  keepCopy(
    own.map(({ name, text, content = text }) => [name, content]),
    'replaced',
  );
  if (leaving.size > 0) setFiles(files.filter(({ id }) => !leaving.has(id)));
  setLessonFiles(which === 'all' ? [] : changed);
}

/** Returns the view that a task or an earlier one names. Without one, a lesson begins on the map. */
function viewOfTask({ lesson, records }: Attempt, index: number): Partial<Screen> {
  const named = taskView(lesson, index);
  if (!named && records.length > 1) return {};
  const { show } = currentScreen();
  // A subview that the learner has opened stays until a task names a view itself.
  const isNew = lesson.tasks[index]!.view !== undefined || records.length === 1;
  return {
    view: named === 'race' ? 'traffic' : (named ?? 'cluster'),
    tab: named === 'race' ? 'race' : 'path',
    leg: lesson.tasks.slice(0, index + 1).findLast((task) => task.leg)?.leg ?? 'service',
    ...((show === 'access' || (isNew && show !== 'matrix')) && { show: 'diagram' }),
  };
}

/** Returns to the view that the text of a resumed task describes. */
export function showTaskView(attempt: Attempt, index: number): void {
  navigate(viewOfTask(attempt, index));
}

/** Returns the screen with which a task begins, apart from its panel and selection. */
function screenOfTask(
  attempt: Attempt,
  { index, vars }: Pick<TaskStatus, 'index' | 'vars'>,
): Partial<Screen> {
  // A task's `namespace` is for the diagram.
  const { namespace: _, ...task } = attempt.lesson.tasks[index]!;
  const { show, subject = '' } = oneSpelling(task);
  return {
    ...viewOfTask(attempt, index),
    ...(show && { view: 'application', show, subject: fill(subject, vars), select: '' }),
  };
}

/** Gives the diagram to the Namespace that a task or an earlier one names. */
export function unfoldSubject({ tasks }: Lesson, index: number): void {
  const named = tasks.slice(0, index + 1).findLast((task) => task.namespace)?.namespace;
  setNamedNamespace(named ?? '');
  if (named) resetUnfolded({ default: false, [named]: true });
}

/** Returns the id of the file that a task or an earlier one has opened; 0 if it is closed. */
function fileOf({ tasks }: Lesson, index: number): number {
  const name = tasks.slice(0, index + 1).findLast((t) => t.open)?.open;
  // Another file may have had its name: `web-2.yaml`.
  const isNamed = (f: EditorFile): boolean =>
    [f.name, f.name.replace(/\.yaml$/, ''), f.name.replace(/-\d+\.yaml$/, '')].includes(name ?? '');
  return useEditor.getState().files.findLast(isNamed)?.id ?? 0;
}

usePlayer.subscribe(({ entry, status }) => {
  if (!entry || !status || status.phase === 'done') return setTaskLine(0, 0);
  setTaskLine(fileOf(entry.lesson, status.index), entry.lesson.tasks[status.index]?.line ?? 0);
});

// The text of a finished task describes the picture, for which a phone has room only without the editor.
usePlayer.subscribe(({ status }, was) => {
  const hasEnded = status?.phase === 'done' && was.status?.phase !== 'done';
  if (hasEnded && window.matchMedia(NARROW).matches) wantPicture();
});

/** A task begins at the top of the Diagram, where its Browser is, and with only the tool that it needs. */
function arrangePhone(needsEditor: boolean, needsTerminal: boolean): void {
  document.querySelector('.application-page')?.scrollTo({ top: 0 });
  if (needsEditor) return showEditor();
  wantPicture();
  if (needsTerminal) navigate({ panel: 'terminal' });
}

/** Opens the address that a finished task names in the Browser of the Application view. */
export async function visitAfter({ lesson }: Attempt, { index, vars }: TaskStatus): Promise<void> {
  const address = lesson.tasks[index]!.visit;
  // A task can end by itself while the page Lessons is open, which stays.
  if (!address || useView.getState().inPlace === 'lessons') return;
  const { visit } = await import('../../views/application/request/sending.ts');
  showView('application');
  await visit(fill(address, vars));
}

/** Begins the job of a task. In an exam that is Type, unless the task opens a file. */
export function chooseJob(lesson: Lesson, index: number): void {
  const inExam = lesson.tasks[index]!.open ? 'none' : 'large';
  const terminal = usePlayer.getState().exam ? inExam : terminalFor(lesson, index);
  const isWatched = terminal === 'small' || (terminal === 'none' && isClicked(lesson, index));
  setWatching(isWatched && !window.matchMedia(NARROW).matches);
  const { open, line } = lesson.tasks[index]!;
  setWithoutEditor((open ?? line) === undefined);
  // In a low window, the column beside a large terminal has no room for a picture.
  if (terminal === 'large' && !usePlayer.getState().exam && window.matchMedia(LAPTOP).matches) {
    setWatching(true);
    navigate({ enlarged: false, panel: 'terminal' });
  } else if (terminal === 'large') beginTyping();
  else setJob('build');
}

/** Opens the view, the file and the panel of a task and selects its object. A narrow page has the editor only for a task with a file. */
export async function arrangePage(attempt: Attempt, { index, vars }: TaskStatus): Promise<void> {
  const { tasks } = attempt.lesson;
  const { open, line, select, inside, solution } = tasks[index]!;
  setWithoutEditor((open ?? line) === undefined);
  navigate(screenOfTask(attempt, { index, vars }));
  unfoldSubject(attempt.lesson, index);
  if (open && isInFolder(open)) activateFileNamed(open);
  else if (open) {
    const text = await attempt.manifest(open);
    scripted(() => openFile(open, text));
  } else if (attempt.records.length === 1) openFile('scratch', '');
  if (attempt.records.length === 1) dropBlankFile();
  if (line) activateFile(fileOf(attempt.lesson, index));
  if (line || (open && useView.getState().view === 'traffic')) showEditor();
  const panel = panelNamed(tasks.slice(0, index + 1).findLast((t) => t.panel ?? t.view)?.panel);
  // An opened Pod needs the room more than a file that is only there to be read.
  const needsFile = open && (!inside || solution.some((step) => step.apply));
  if (window.matchMedia(NARROW).matches)
    return arrangePhone(Boolean(line ?? needsFile), panel === 'terminal');
  // A low window has room for the picture and one tool: the editor, or else the terminal.
  const isTight = panel === 'terminal' && window.matchMedia(LAPTOP).matches;
  const yields = isTight && open;
  if (panel && !yields) navigate({ panel });
  else if (yields || tasks[index]!.view) setDockOpen(false);
  chooseJob(attempt.lesson, index);
  // A new cluster starts without a selection; one that was made while it was prepared stays.
  const hasChosen = attempt.records.length === 1 && useView.getState().selected !== '';
  if (isTight && !open) navigate({ select: '' });
  // The previous lesson or lecture may have had an object of the same name.
  else if (select && !hasChosen)
    void newClusterDrawn().then(() => selectWhenThere(fill(select, vars)));
}
