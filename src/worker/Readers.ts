import { READERS_NOT_LOADED } from '../protocol/messages.ts';
import type { QUESTIONS } from './questions.ts';
import { Refusal } from './run/Refusal.ts';
import type { Run } from './run/Run.ts';
import { RUN_QUESTIONS } from './runQuestions.ts';

type Questions = typeof QUESTIONS;

/** The table of questions, or a function that fetches it. */
export type QuestionSource = Questions | (() => Promise<Questions>);

/** After a failed load, questions are refused for this long before the next attempt, ms. */
const RETRY_MS = 2000;

/** Finds the function that answers a question, and loads the readers at the first that needs them. */
export class Readers {
  readonly #source: QuestionSource;
  readonly #clock: () => number;
  readonly #settled: () => void;
  #table: Partial<Questions>;
  #isLoading = false;
  #failure: { readonly at: number; readonly why: string } | undefined;

  /** `settled` is called when a load has succeeded or failed. */
  constructor(source: QuestionSource, clock: () => number, settled: () => void) {
    this.#source = source;
    this.#clock = clock;
    this.#settled = settled;
    this.#table = typeof source === 'function' ? RUN_QUESTIONS : source;
  }

  get isLoading(): boolean {
    return this.#isLoading;
  }

  /** Returns a question's function, or undefined if it has begun to load it. */
  find(ask: keyof Questions): ((run: Run, question: never) => unknown) | undefined {
    if (Object.hasOwn(this.#table, ask)) return this.#table[ask];
    if (this.#table !== RUN_QUESTIONS || typeof this.#source !== 'function')
      throw new Refusal('BadArgument', `unknown question ${ask}`);
    if (this.#failure && this.#clock() - this.#failure.at < RETRY_MS)
      throw new Refusal(READERS_NOT_LOADED, this.#failure.why);
    void this.#load(this.#source);
    return undefined;
  }

  async #load(fetch: () => Promise<Questions>): Promise<void> {
    this.#isLoading = true;
    try {
      this.#table = await fetch();
    } catch (error) {
      const why = `part of the engine could not be fetched: ${String(error)}`;
      this.#failure = { at: this.#clock(), why };
    }
    this.#isLoading = false;
    this.#settled();
  }
}
