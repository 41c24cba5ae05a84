import { useEffect, useState } from 'react';
import type { Attempt } from '../../../../course/lessons/Attempt.ts';
import { hiddenCluster, nextHidden, endHidden } from '../hiddenCluster.ts';
import type { Result } from './readResult.ts';
import { readResult } from './readResult.ts';

interface Reading {
  readonly result?: Result;
  readonly error?: string;
}

/** Results by the moment at which their task was done. Undo and another solution make a new one. */
const results = new WeakMap<object, Result>();

async function read(attempt: Attempt, index: number, signal: AbortSignal): Promise<Result> {
  const hidden = nextHidden();
  try {
    return await readResult(attempt, index, hiddenCluster(hidden), signal);
  } finally {
    endHidden(hidden);
  }
}

/** Returns Before and After of a finished task, once they are read. */
export function useResult(attempt: Attempt, index: number): Reading {
  const done = attempt.recordOf(index)!.done!;
  const [reading, setReading] = useState<Reading>({});
  const result = results.get(done);
  useEffect(() => {
    if (results.has(done)) return undefined;
    const abort = new AbortController();
    read(attempt, index, abort.signal).then(
      (found) => {
        results.set(done, found);
        setReading({ result: found });
      },
      (error: Error) => abort.signal.aborted || setReading({ error: error.message }),
    );
    return () => abort.abort();
  }, [attempt, index, done]);
  return result ? { result } : reading;
}
