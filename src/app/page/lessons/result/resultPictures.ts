import * as v from 'valibot';
import { drawing } from '../../../../lessons/lecture/picture.ts';
import type { Lesson, Task } from '../../../../lessons/Lesson.ts';

/** A picture of a task, with the steps that run before it is read. */
export type ResultPicture = NonNullable<Task['result']>;

const VIEW = v.object(drawing);

/** Returns the subject of a result that is Over time. It has both moments on its axis, so it opens live. */
export function timeSubjectOf({ result }: Task): string | undefined {
  return result && 'view' in result && result.show === 'time' ? (result.subject ?? '') : undefined;
}

/** Returns the picture that a task names for its result, unless that opens live. */
export function namedPicture(task: Task): ResultPicture | undefined {
  return timeSubjectOf(task) === undefined ? task.result : undefined;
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
  const { view = 'cluster', show, subject, inside } = opened ?? {};
  const namespace = past.findLast((task) => task.namespace)?.namespace;
  const isMap = view === 'cluster' && !(show ?? inside);
  const hasPart = inside ?? (show && show !== 'time');
  return [
    namedPicture(tasks[index]!) ?? [],
    hasPart ? v.parse(VIEW, { show, subject, inside }) : [],
    v.parse(VIEW, { view: isMap ? 'cluster' : 'application', namespace, focus }),
  ].flat();
}
