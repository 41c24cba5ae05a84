import { useEffect, useRef, useState } from 'react';
import type { Answers, Ask } from '../../../protocol/questions.ts';
import { session } from './session.ts';

/** A query's result; `asking` is true until the first one arrives. */
export interface Asked<T> {
  readonly asking: boolean;
  readonly value: T | undefined;
  readonly error: string;
}

const ASKING = { asking: true, value: undefined, error: '' };

/** Repeats a query, with at most one request in flight. */
class Asking<T> {
  #under = false;
  #again: (() => Promise<T>) | undefined;
  /** Is called with each result. Is undefined once results are no longer needed. */
  #settle: ((s: Asked<T>) => void) | undefined;

  constructor(settle: (s: Asked<T>) => void) {
    this.#settle = settle;
  }

  /** Sends the query. While one is in flight, only the latest further one is kept. */
  ask(question: () => Promise<T>): void {
    if (this.#under) {
      this.#again = question;
      return;
    }
    this.#under = true;
    question().then(
      (value) => this.#answered({ asking: false, value, error: '' }),
      (e: unknown) => this.#answered({ asking: false, value: undefined, error: String(e) }),
    );
  }

  end(): void {
    this.#settle = undefined;
    this.#again = undefined;
  }

  #answered(s: Asked<T>): void {
    this.#under = false;
    this.#settle?.(s);
    const again = this.#again;
    this.#again = undefined;
    if (again) this.ask(again);
  }
}

/**
 * Queries the worker now and whenever `version` (a row of the picture) changes, since the page
 * stores no objects itself.
 */
export function useAsked<A extends Ask>(
  question: A | undefined,
  version: unknown,
): Asked<Answers[A['ask']]> {
  type Value = Answers[A['ask']];
  const [state, setState] = useState<Asked<Value>>(ASKING);
  const id = JSON.stringify(question);
  const asking = useRef<Asking<Value>>(undefined);
  useEffect(() => {
    const a = new Asking<Value>(setState);
    asking.current = a;
    setState(ASKING);
    return () => a.end();
  }, [id]);
  useEffect(() => {
    if (question) asking.current?.ask(() => session.order(question as never) as Promise<Value>);
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- the question is compared by its text
  }, [id, version]);
  return state;
}
