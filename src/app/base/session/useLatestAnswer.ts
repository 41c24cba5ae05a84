import { useEffect, useRef, useState } from 'react';
import type { Answers, Ask } from '../../../protocol/questions.ts';
import type { Asking } from './repeatAsking.ts';
import { repeatAsking } from './repeatAsking.ts';
import { session } from './session.ts';

/** A question is repeated no sooner than this multiple of the time that it took, up to a limit in ms. */
const REST_FACTOR = 8;
const REST_MAX_MS = 3000;

const restMs = (tookMs: number): number => Math.min(REST_FACTOR * tookMs, REST_MAX_MS);

/**
 * Like `useAsked`, for costly questions that change with typing or scrolling. The last answer stays
 * until the next one arrives, and repetitions leave most of the worker's time to the cluster.
 */
export function useLatestAnswer<A extends Ask>(
  question: A | undefined,
  version: unknown,
): Answers[A['ask']] | undefined {
  const [value, setValue] = useState<unknown>();
  const text = question && JSON.stringify(question);
  const isWanted = text !== undefined;
  const asking = useRef<Asking>(undefined);
  const asked = useRef('');
  // It runs before the effect below, so that the first question is not asked twice.
  useEffect(() => {
    const isNew = text !== asked.current;
    asked.current = text ?? '';
    if (isNew) asking.current?.refresh();
    else asking.current?.refreshSoon();
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- a new version repeats the question
  }, [text, version]);
  useEffect(() => {
    if (!isWanted) return undefined;
    const ask = (): Promise<unknown> => session.order(JSON.parse(asked.current) as never);
    asking.current = repeatAsking(ask, setValue, { restMs });
    return asking.current.stop;
  }, [isWanted]);
  return value as Answers[A['ask']] | undefined;
}
