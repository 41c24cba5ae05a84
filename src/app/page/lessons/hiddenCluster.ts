import type { LessonPort } from '../../../course/lessons/Attempt.ts';
import type { Reply } from '../../../protocol/messages.ts';
import type { Order } from '../../../protocol/orders.ts';
import { session } from '../../base/session/session.ts';
import { watchThrough } from '../../base/session/transport.ts';

/** Requests that follow each other sooner are one change for Undo, µs. */
const ACTION_US = 1e6;

/** Returns the connection to a hidden cluster of the page's worker. It changes nothing in the page. */
export function hiddenCluster(hidden: number): Pick<LessonPort, 'order' | 'hurried' | 'passive'> {
  let now = 0;
  let calledAt = -Infinity;
  let turns: Promise<unknown> = Promise.resolve();
  const order: LessonPort['order'] = async (given: Order) => {
    const result = await session.askHidden({ type: 'order', order: given, hidden });
    if (given.ask === 'advance' || given.ask === 'now') now = Math.round(Number(result) * 1000);
    return result as never;
  };
  const requests = (run: boolean): LessonPort['passive'] => ({
    async request(request) {
      const continues = now - calledAt < ACTION_US;
      calledAt = now;
      const call = { type: 'call', ...request, run, continues, hidden } as const;
      const reply = (await session.askHidden(call)) as Reply;
      now = reply.at;
      return reply;
    },
    watch: (request, onEvent, signal) =>
      watchThrough(request, onEvent, signal, (stream, on) =>
        session.open({ ...stream, run, hidden }, (step, at) => {
          now = at;
          on(step, at);
        }),
      ),
  });
  // Each of these runs the clock. If they overlapped, as a drain's do, real time would decide the result.
  const inTurn = <T>(work: () => Promise<T>): Promise<T> => {
    const turn = turns.then(work);
    turns = turn.catch(() => undefined);
    return turn;
  };
  const running = requests(true);
  const hurried: LessonPort['hurried'] = {
    ...running,
    request: (request) => inTurn(() => running.request(request)),
    now: () => now,
    sleep: async (us) => void (await inTurn(() => order({ ask: 'advance', us }))),
  };
  return { order, passive: requests(false), hurried };
}

let lastHidden = 0;

/** Returns the number for a new hidden cluster. */
export function nextHidden(): number {
  return ++lastHidden;
}

/** Deletes a hidden cluster. A worker that has failed has lost it anyway. */
export function endHidden(hidden: number): void {
  session.order({ ask: 'endHidden', hidden }).catch(() => undefined);
}
