import type { CheckContext } from '../../../course/lessons/checks.ts';
import { evaluate, kindsRead } from '../../../course/lessons/checks.ts';
import type { ReaderTask } from '../../../course/lessons/lecture/Lecture.ts';

/** Returns whether the cluster shows that the reader has done a passage's task. */
export async function isTaskDone(
  { until }: ReaderTask,
  context: Pick<CheckContext, 'order' | 'vars' | 'signal'>,
): Promise<boolean> {
  const scene = await context.order({ ask: 'inventory', kinds: kindsRead([until]) });
  return (await evaluate(until, { ...context, scene, commandsBefore: 0 })).passed;
}
