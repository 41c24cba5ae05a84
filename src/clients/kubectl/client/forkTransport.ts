import type { SendOrder } from '../../../protocol/orders.ts';
import type { Answers } from '../../../protocol/questions.ts';
import type { Transport } from './Transport.ts';

type ForkAnswer = Answers['forkRun'];

/**
 * A copy of the cluster in the worker, its time at the beginning, and a function that sends orders.
 */
export type ForkHandle = Answers['fork'] & { readonly order: SendOrder };

/**
 * Runs a fork slice by slice until the goal is reached or the signal ends it. `onSlice` gets the
 * fork's time after each slice, µs. Rejects when the engine fails in the fork.
 */
export async function runFork(
  { fork, order }: ForkHandle,
  goal: { readonly ticket?: number; readonly until?: number },
  signal: AbortSignal,
  onSlice?: (now: number) => void,
): Promise<ForkAnswer> {
  for (;;) {
    const answer = await order({ ask: 'forkRun', fork, ...goal });
    if (answer.fault !== undefined) throw new Error(answer.fault);
    onSlice?.(answer.now);
    const reached = answer.response ?? answer.traffic ?? answer.now >= (goal.until ?? Infinity);
    if (reached || signal.aborted) return answer;
  }
}

/** Returns a transport to a fork. The fork runs exactly as long as each request takes. */
export function forkTransport(handle: ForkHandle, signal: AbortSignal): Transport {
  let { now } = handle;
  return {
    async request({ method, path, query, headers, body }) {
      const request = {
        do: 'request',
        method,
        path,
        ...(query ? { query } : {}),
        ...(headers ? { headers } : {}),
        ...(body === undefined ? {} : { body }),
      } as const;
      let answer = await handle.order({ ask: 'forkRequest', fork: handle.fork, request });
      if (answer.fault !== undefined) throw new Error(answer.fault);
      if (!answer.response) answer = await runFork(handle, { ticket: answer.ticket }, signal);
      now = answer.now;
      return answer.response ?? { code: 0, body: 'the copy of the cluster was stopped' };
    },
    watch: () => Promise.reject(new Error('not modelled: a watch on a copy of the cluster')),
    now: () => now,
    async sleep(us, stop) {
      now = (await runFork(handle, { until: now + us }, stop)).now;
    },
  };
}
