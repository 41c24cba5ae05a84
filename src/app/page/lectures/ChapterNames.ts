import type { Counterparts, Mention } from '../../../engine/api/counterparts.ts';
import { withCounterparts, wordsIn } from '../../../engine/api/counterparts.ts';
import type { ActingStep, PicturedStep } from '../../../course/lessons/lecture/Lecture.ts';
import type { SendOrder } from '../../../protocol/orders.ts';
import { oneSpelling } from '../../base/picture/oneSpelling.ts';
import { traitsOf } from '../pictures/pictureTable.ts';

/** A command with one of these words can succeed for a Pod that is gone. */
const ABOUT_THE_PAST = ['delete', 'events', 'event', 'grep', 'echo'];

/** Replaces the generated names in a chapter from another version with those of its present run. */
export class ChapterNames {
  readonly #order: SendOrder;
  #known: Counterparts = {};

  constructor(order: SendOrder) {
    this.#order = order;
  }

  /** Call it when the action is due. */
  async inAction<Action extends ActingStep['do'][number]>(action: Action): Promise<Action> {
    const text = JSON.stringify(action);
    const words = wordsIn(text);
    const isKnown = Object.keys(this.#known).some((name) => words.has(name));
    const mayBeGone = isKnown && ABOUT_THE_PAST.some((word) => words.has(word));
    // The result of a single request is not recorded.
    const hasSucceeded = !action.mayFail && !words.has('request');
    const namespace = 'namespace' in action ? action.namespace : undefined;
    const command = 'at' in action ? (action.command as Mention['command']) : undefined;
    await this.#find({ text, namespace, command, existed: hasSucceeded && !mayBeGone });
    return this.replace(action);
  }

  /** Call it after the step's actions. */
  async inStep<Step extends ActingStep>(step: Step): Promise<Step> {
    // A scene can be about a Pod that is gone.
    if ('view' in step && step.at !== undefined) {
      const pod = traitsOf(step).opensPod ? oneSpelling(step as PicturedStep).subject : undefined;
      if (step.select ?? pod)
        await this.#find({ text: [step.select, pod].join(' '), existed: true });
    }
    await this.#find({ text: JSON.stringify({ ...step, do: [] }) });
    return this.replace(step);
  }

  /** Replaces only the names whose counterparts have been found so far. */
  replace<T extends object | string>(value: T): T {
    return withCounterparts(value, this.#known);
  }

  async #find(mention: Mention): Promise<void> {
    this.#known = await this.#order({ ask: 'counterparts', ...mention, known: this.#known });
  }
}
