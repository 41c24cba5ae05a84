import type { Attempt } from '../../course/lessons/Attempt.ts';
import { wayOn } from '../../course/lessons/wayOn.ts';
import type { LessonWorld } from './LessonWorld.ts';

/** The solution, Fast-forward, and after a reset both again. */
const PRESSES_MAX = 5;

/** Takes what the page offers until the open task is done, and returns that attempt. Throws at a dead end. */
export async function takeWayOn(
  world: LessonWorld,
  first: Attempt,
  after: string,
): Promise<Attempt> {
  const taken: string[] = [];
  for (let attempt = first; taken.length <= PRESSES_MAX;) {
    const status = await attempt.check(Infinity, 'verdict');
    if (status.phase === 'done') return attempt;
    const way = wayOn(status);
    taken.push(way);
    if (way === 'reset') attempt = await world.open(attempt.lesson, status.index);
    else if (way === 'solve') await attempt.solve();
    else await attempt.fastForward();
  }
  throw new Error(`dead end after ${after}: ${taken.join(', ')}`);
}
