import type { Attempt, TaskStatus } from '../../../course/lessons/Attempt.ts';
import { keysNamed } from '../../../course/lessons/checks.ts';
import type { Lesson } from '../../../course/lessons/Lesson.ts';
import { isInFolder } from '../../../course/lessons/lessonFolder.ts';
import { projectFiles } from '../../../course/lessons/project.ts';
import { fill } from '../../../course/lessons/variables.ts';
import { resetUnfolded } from '../../base/stores/applicationStore.ts';
import { fetchClicked } from '../../base/kit/fetchLate.ts';
import { NARROW } from '../../base/kit/useMedia.ts';
import { handedIn } from '../../base/session/handedIn.ts';
import { panelNamed } from '../../base/stores/panels.ts';
import {
  activateFile,
  activateFileNamed,
  openFile,
  showEditor,
  useEditor,
} from '../../base/stores/editorStore.ts';
import type { EditorFile } from '../../base/stores/editorStore.ts';
import { setTaskLine } from '../../base/stores/taskLine.ts';
import { setNamedNamespace, setTaskObjects } from '../../base/stores/lessonStore.ts';
import { selectWhenThere } from '../../base/stores/selectWhenThere.ts';
import {
  arrangePanes,
  beginWith,
  expectSelection,
  showPane,
  type Tool,
} from '../../base/stores/paneStore.ts';
import { showView, useView } from '../../base/stores/viewStore.ts';
import { scripted } from '../../base/stores/workStore.ts';
import { EDITOR_FILES } from '../../panels/terminal/editorFiles.ts';
import { buttonsOf } from './buttonsOf.ts';
import { followButtons } from './followButtons.ts';
import { dropBlankFile } from './ownFiles.ts';
import { usePlayer, taskView } from './playerStore.ts';
import { newClusterDrawn } from './spareProfile.ts';
import { arrangementOf, panelOf, toolOf } from './arrangement.ts';
import { navigate } from '../../base/screen/navigate.ts';
import { currentScreen } from '../../base/screen/currentScreen.ts';
import type { Screen } from '../../base/screen/Screen.ts';
import { oneSpelling } from '../../base/picture/oneSpelling.ts';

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
    focus: '',
    ...(show && { view: 'application', show, subject: fill(subject, vars), select: '' }),
  };
}

/** Tells the diagram the objects of a task, and the Namespace that it or an earlier one names. */
export function showSubject(
  { tasks }: Lesson,
  { index, vars }: Pick<TaskStatus, 'index' | 'vars'>,
): void {
  const { select, check } = tasks[index]!;
  setTaskObjects(select ? [fill(select, vars)] : keysNamed(check, vars));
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

followButtons();

usePlayer.subscribe(({ entry, status }) => {
  if (!entry || !status || status.phase === 'done') return setTaskLine(0, 0);
  setTaskLine(fileOf(entry.lesson, status.index), entry.lesson.tasks[status.index]?.line ?? 0);
});

/** Opens the address that a task names in the simulated browser, and presses the first button if that only reads. */
async function visitPage({ lesson }: Attempt, { index, vars }: TaskStatus): Promise<void> {
  const address = lesson.tasks[index]!.visit;
  // A task can end by itself while the page Lessons is open, which stays.
  if (!address || useView.getState().inPlace === 'lessons') return;
  const { press, visit } = await import('../../views/application/request/sending.ts');
  const [button] = buttonsOf(lesson, index, vars);
  showView('application');
  await visit(fill(address, vars));
  if (button?.method === 'GET') await press(button);
}

/** Shows the page of a finished task. A lesson with its own files or buttons brings the browser's tab to the front. */
export function visitAfter(attempt: Attempt, status: TaskStatus): Promise<void> {
  const { lesson } = attempt;
  const isOwn = lesson.project ?? buttonsOf(lesson, status.index, status.vars)[0];
  if (isOwn && lesson.tasks[status.index]!.visit) showPane('browser');
  return visitPage(attempt, status);
}

/** An exam has the terminal, unless the task opens a file. */
function firstTool(lesson: Lesson, index: number): Tool | undefined {
  const tool = toolOf(lesson, index);
  return usePlayer.getState().exam && !lesson.tasks[index]!.open ? 'terminal' : tool;
}

/** Arranges the screen for a lesson that opens at a task. All tasks of an exam have the same arrangement. */
export function arrangeLesson(lesson: Lesson, index: number): void {
  const arrangement = usePlayer.getState().exam ? 'terminal' : arrangementOf(lesson);
  const fallback = arrangement === 'picture' ? undefined : 'terminal';
  arrangePanes(arrangement, firstTool(lesson, index) ?? fallback);
  expectSelection(lesson.tasks[index]!.select ?? '');
}

/** Resolves to the name that the file of a task has in the learner's folder. */
async function learnersFile(lesson: Lesson, index: number): Promise<string> {
  const { project, tasks } = lesson;
  if (!project) return tasks[index]!.open!;
  const code = await fetchClicked(() => import('./project/projectFileFor.ts'));
  return code?.projectFileFor(lesson, index, projectFiles(EDITOR_FILES, project)) ?? '';
}

/** Opens the view, the file and the tool of a task, and selects its object. */
export async function showTask(attempt: Attempt, status: TaskStatus): Promise<void> {
  const { index, vars } = status;
  const { lesson, records } = attempt;
  const { open, line, select = '' } = lesson.tasks[index]!;
  navigate(screenOfTask(attempt, { index, vars }));
  showSubject(lesson, { index, vars });
  if (open && isInFolder(open, lesson.project))
    activateFileNamed(await learnersFile(lesson, index));
  else if (open) {
    const text = await attempt.manifest(open);
    scripted(() => openFile(open, text));
  } else if (records.length === 1 && !lesson.project) openFile('scratch', '');
  if (records.length === 1) dropBlankFile();
  if (line) activateFile(fileOf(lesson, index));
  const panel = panelNamed(panelOf(lesson, index));
  // A narrow embed has room for one panel, which neither the terminal nor the inspector may take from a file.
  const isTight = handedIn().isBlock && window.matchMedia(NARROW).matches;
  if (panel && !(isTight && (open ?? line))) navigate({ panel });
  if (open ?? line) showEditor();
  beginWith(firstTool(lesson, index));
  if (lesson.tasks[index]!.panel === 'browser') void visitPage(attempt, status);
  expectSelection(fill(select, vars));
  // A new cluster starts without a selection; one that was made while it was prepared stays.
  const hasChosen = records.length === 1 && useView.getState().selected !== '';
  // The previous lesson or lecture may have had an object of the same name.
  if (select && !hasChosen && !isTight)
    void newClusterDrawn().then(() => selectWhenThere(fill(select, vars)));
}
