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

/** Returns the picture of what the learner has looked at during a task. Views that need a request become the diagram. */
export function taskPicture({ tasks }: Lesson, index: number): ResultPicture {
  const named = tasks.slice(0, index + 1).findLast((task) => task.view ?? task.show ?? task.inside);
  if (!named) return v.parse(VIEW, {});
  const { view, show, subject, inside, namespace } = named;
  if (inside ?? (show && show !== 'time')) return v.parse(VIEW, { show, subject, inside });
  return v.parse(VIEW, { view: view === 'cluster' && !show ? view : 'application', namespace });
}
