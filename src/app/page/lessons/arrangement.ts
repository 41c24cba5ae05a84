import type { Lesson, Task } from '../../../course/lessons/Lesson.ts';
import type { WrittenFields } from '../../base/picture/PictureEntry.ts';
import type { Arrangement, Tool } from '../../base/stores/paneStore.ts';
import { traitsOf } from '../pictures/pictureTable.ts';

type Place = NonNullable<Task['panel'] | Task['view']>;

/** The pictures of the views and panels that a task can name. */
const PICTURES: Readonly<Partial<Record<Place, WrittenFields>>> = {
  cluster: { view: 'cluster' },
  application: { view: 'application' },
  traffic: { view: 'path' },
  race: { view: 'race' },
  rules: { view: 'path' },
  controlplane: { view: 'controlplane' },
  access: { show: 'access' },
};

const TOOLS: Readonly<Partial<Record<Place, Tool>>> = {
  terminal: 'terminal',
  browser: 'browser',
  history: 'history',
  timeline: 'history',
  sequence: 'history',
};

function picturesOf({ view, panel, show, inside }: Task): readonly WrittenFields[] {
  const named = [view, panel].flatMap((place) => (place && PICTURES[place]) ?? []);
  return (show ?? inside) ? [...named, { show, inside }] : named;
}

/** Returns the panel that a task or an earlier one names. A view closes it. */
export function panelOf({ tasks }: Lesson, index: number): Task['panel'] {
  return tasks.slice(0, index + 1).findLast((task) => task.panel ?? task.view)?.panel;
}

/** Returns the tool with which a task begins: the one that it names, or else that of the task before. */
export function toolOf(lesson: Lesson, index: number): Tool | undefined {
  const task = lesson.tasks[index]!;
  if (task.open ?? task.line) return 'editor';
  const panel = panelOf(lesson, index);
  const named = (panel && TOOLS[panel]) ?? (task.select ? 'inspector' : undefined);
  if (named) return named;
  if (index > 0) return toolOf(lesson, index - 1);
  // A wide picture has its own controls. Any other task may be written from scratch.
  return picturesOf(task).some(isWide) ? undefined : 'editor';
}

const isWide = (picture: WrittenFields): boolean =>
  ['wide', 'whole'].includes(traitsOf(picture).width);

/** Returns the arrangement that has room for these tools and pictures. */
export function arrangementFor(
  tools: readonly (Tool | undefined)[],
  pictures: readonly WrittenFields[],
): Arrangement {
  const hasTerminal = tools.includes('terminal');
  if (tools.includes('editor')) return hasTerminal ? 'both' : 'editor';
  if (!tools.some(Boolean)) return 'picture';
  // A picture that only gets harder to read in a column must not take the height of all the others.
  const needsWidth =
    pictures.some((one) => traitsOf(one).width === 'whole') ||
    (pictures.length > 0 && pictures.every(isWide));
  if (needsWidth && !tools.includes('inspector')) return 'wide';
  return hasTerminal ? 'terminal' : 'editor';
}

/** Returns the one arrangement for all tasks of a lesson. */
export function arrangementOf(lesson: Lesson): Arrangement {
  const tools = lesson.tasks.flatMap(({ panel }, index) => [
    toolOf(lesson, index),
    panel && TOOLS[panel],
  ]);
  const [first, ...later] = lesson.tasks.map(picturesOf);
  return arrangementFor(tools, [first![0] ? first! : PICTURES.cluster!, ...later].flat());
}
