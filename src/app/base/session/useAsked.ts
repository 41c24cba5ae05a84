import { useEffect, useRef, useState } from 'react';
import type { Answers, Ask } from '../../../protocol/questions.ts';
import { reportFailure } from '../stores/failureStore.ts';
import type { Asking } from './repeatAsking.ts';
import { repeatAsking } from './repeatAsking.ts';
import { session } from './session.ts';

/** A query's result; `asking` is true until the first one arrives. */
export interface Asked<T> {
  readonly asking: boolean;
  readonly value: T | undefined;
  readonly error: string;
}

const ASKING = { asking: true, value: undefined, error: '' };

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
  const asking = useRef<Asking>(undefined);
  // It runs before the effect below, so that a new question is not asked twice.
  // oxlint-disable-next-line react-hooks/exhaustive-deps -- a new version repeats the question
  useEffect(() => {
    asking.current?.refresh();
  }, [version]);
  useEffect(() => {
    setState(ASKING);
    if (!question) return undefined;
    const fail = (error: unknown): void => {
      reportFailure(error);
      setState({ asking: false, value: undefined, error: String(error) });
    };
    asking.current = repeatAsking(
      () => session.order(question as never) as Promise<Value>,
      (value) => setState({ asking: false, value, error: '' }),
      { fail },
    );
    return asking.current.stop;
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- the question is compared by its text
  }, [id]);
  return state;
}
