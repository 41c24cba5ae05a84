import { useEffect, useState } from 'react';
import type { Answers, Ask } from '../../../protocol/questions.ts';
import { session } from './session.ts';

/** A question is repeated no sooner than this multiple of the time that it took, up to a limit in ms. */
const REST_FACTOR = 8;
const REST_MAX_MS = 3000;

/** Sends the newest of a series of questions, with one in flight at a time. */
class LatestQuestion {
  readonly #onAnswer: (value: unknown) => void;
  #next: string | undefined;
  #last = '';
  #pending = false;
  #restedAt = 0;
  #timer = 0;

  constructor(onAnswer: (value: unknown) => void) {
    this.#onAnswer = onAnswer;
  }

  /** Sets the next question as JSON; undefined cancels it. */
  set(question: string | undefined): void {
    this.#next = question;
    window.clearTimeout(this.#timer);
    if (question === undefined || this.#pending) return;
    const rest = question === this.#last ? this.#restedAt - performance.now() : 0;
    this.#timer = window.setTimeout(() => void this.#send(question), rest);
  }

  async #send(question: string): Promise<void> {
    this.#next = undefined;
    this.#last = question;
    this.#pending = true;
    const from = performance.now();
    const value: unknown = await session
      .order(JSON.parse(question) as never)
      .catch(() => undefined);
    const now = performance.now();
    this.#restedAt = now + Math.min(REST_FACTOR * (now - from), REST_MAX_MS);
    this.#pending = false;
    if (value !== undefined) this.#onAnswer(value);
    this.set(this.#next);
  }
}

/**
 * Like `useAsked`, for costly questions that change with typing or scrolling. The last answer stays
 * until the next one arrives, and repetitions leave most of the worker's time to the cluster.
 */
export function useLatestAnswer<A extends Ask>(
  question: A | undefined,
  version: unknown,
): Answers[A['ask']] | undefined {
  const [value, setValue] = useState<unknown>();
  const [latest] = useState(() => new LatestQuestion(setValue));
  const text = question && JSON.stringify(question);
  useEffect(() => {
    latest.set(text);
    return () => latest.set(undefined);
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- a new version repeats the question
  }, [latest, text, version]);
  return value as Answers[A['ask']] | undefined;
}
