import { layOut, type Room } from './layout/layOut.ts';
import type { Plan } from './layout/Plan.ts';
import type { Shape } from './layout/Shape.ts';

interface Planned {
  /** All that the plan was made from. */
  readonly text: string;
  readonly fresh: string;
  readonly plan: Plan;
  /** When the last action began, the plan from before it, and the number of objects. */
  readonly at: number;
  readonly before: Plan | undefined;
  readonly objects: number;
}

/** Keeps the plan of the live overview, also while a focus covers it. */
export class Planner {
  #last: Planned | undefined;

  /**
   * Returns the plan of a shape, which keeps the order of the last one. The objects of an action arrive one by one,
   * so each is added to the plan from before that action. Another `fresh` text forgets the order.
   */
  planFor(
    shape: Shape,
    room: Room,
    { at, objects, fresh }: Pick<Planned, 'at' | 'objects' | 'fresh'>,
  ): Plan {
    const text = JSON.stringify([shape, room]);
    const last = this.#last?.fresh === fresh ? this.#last : undefined;
    if (last?.text === text) return last.plan;
    const before = last?.at === at ? last.before : last?.plan;
    const plan = layOut(shape, room, at > 0 && objects !== last?.objects ? before : last?.plan);
    this.#last = { text, fresh, plan, at, before, objects };
    return plan;
  }
}
