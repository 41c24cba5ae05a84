import type { QUESTIONS } from '../worker/questions.ts';

type Questions = typeof QUESTIONS;

/** The parameters of a question; none for one that has only a name. */
type Parameter<F> = F extends (run: never, question: infer Q) => unknown
  ? unknown extends Q
    ? object
    : Q
  : never;

/** A read-only query about the cluster. The response is a `done` with the same id. */
export type Ask = {
  [K in keyof Questions]: { readonly ask: K } & Parameter<Questions[K]>;
}[keyof Questions];

/** Results of `Ask`, by the name of the question. */
export type Answers = { readonly [K in keyof Questions]: ReturnType<Questions[K]> };
