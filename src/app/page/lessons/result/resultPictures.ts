import * as v from 'valibot';
import { drawing } from '../../../../course/lessons/lecture/picture.ts';
import type { Lesson, Task } from '../../../../course/lessons/Lesson.ts';
import { subviewTraits } from '../../../views/application/subviewTraits.ts';
import { oneSpelling } from '../../../base/picture/oneSpelling.ts';
import type { SubviewName } from '../../../../protocol/subviews.ts';

/** A picture of a task, with the steps that run before it is read. */
export type ResultPicture = NonNullable<Task['result']>;

const VIEW = v.object(drawing);

/** Returns the subview of a result that has both moments on its axis, and therefore opens live. */
export function liveResult({ result }: Task) {
  const { show, subject = '' } = result && 'view' in result ? oneSpelling(result) : {};
  return subviewTraits(show).hasTimeAxis ? { show: show as SubviewName, subject } : undefined;
}

/** Returns the picture that a task names for its result, unless that opens live. */
export function namedPicture(task: Task): ResultPicture | undefined {
  return liveResult(task) ? undefined : task.result;
}

/**
 * Returns the pictures that can show a task, the best first: the one that it names, the part of the
 * Application view that was open, and the map or the diagram. Traffic needs a request, so it has the diagram.
 */
export function resultPictures(
  { tasks }: Lesson,
  index: number,
  focus?: readonly string[],
): readonly ResultPicture[] {
  const past = tasks.slice(0, index + 1);
  const opened = past.findLast((task) => task.view ?? task.show ?? task.inside);
  const { view, show, subject } = oneSpelling<Partial<Task>>({ ...opened, namespace: undefined });
  const namespace = past.findLast((task) => task.namespace)?.namespace;
  const isMap = view === 'cluster';
  const hasPart = show && !subviewTraits(show).hasTimeAxis;
  return [
    namedPicture(tasks[index]!) ?? [],
    hasPart ? v.parse(VIEW, { show, subject }) : [],
    v.parse(VIEW, { view: isMap ? 'cluster' : 'application', namespace, focus }),
  ].flat();
}
