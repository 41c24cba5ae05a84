import type { Call } from '../../app/base/session/session.ts';
import { session } from '../../app/base/session/session.ts';
import type { Reply, ToPage, ToWorker } from '../../protocol/messages.ts';
import type { Order } from '../../protocol/orders.ts';

/** Leads to a host, as a `LessonWorld` does. It is passed in, because the engine takes seconds to load. */
interface Worker {
  relay(message: ToWorker, respond: (message: ToPage) => void): void;
}

type Response = Pick<Reply, 'code' | 'body'>;

/** Answers in place of the host's, by the name of the order. One that rejects is the worker's failure. */
export type Answers = Partial<Record<Order['ask'], () => unknown>> & {
  call?: (request: Call) => Response | Promise<Response>;
};

/** Returns the test's own answer to a message, if it has one. */
function intercept(message: ToWorker, answers: Answers): (() => Promise<ToPage>) | undefined {
  if (message.type === 'order') {
    const answer = answers[message.order.ask];
    return answer && (async () => ({ type: 'done', id: message.id, value: await answer() }));
  }
  const { call } = answers;
  if (message.type !== 'call' || !call) return undefined;
  const reply = { type: 'reply', id: message.id, root: 0, at: session.now } as const;
  return async () => ({ ...reply, ...(await call(message)) });
}

/**
 * Connects the page's real session to a host in this process. A test may change `answers` at any
 * time. Without a worker, all other orders succeed with no value. After `vi.resetModules`, import
 * this file again, along with the page.
 */
export function connectSession(worker?: Worker, answers: Answers = {}) {
  const sent: ToWorker[] = [];
  const receive = session.connect({
    postMessage(message) {
      const copy = structuredClone(message);
      sent.push(copy);
      const answer = intercept(copy, answers);
      if (answer && 'id' in copy)
        void answer().then(receive, (error: Error & { code?: string }) =>
          receive({ type: 'failed', id: copy.id, code: error.code ?? '', message: error.message }),
        );
      else if (worker) worker.relay(copy, receive);
      else if (copy.type === 'order') receive({ type: 'done', id: copy.id, value: undefined });
    },
  });
  return {
    /** All messages to the worker. A test may empty the list. */
    sent,
    /** Returns the orders among them: all, or those with this name. */
    orders: (ask?: Order['ask']): readonly Order[] =>
      sent.flatMap((m) => (m.type === 'order' && (!ask || m.order.ask === ask) ? [m.order] : [])),
    /** Delivers a message of the worker. */
    receive,
    /** Tells the session the cluster's time, µs, as every response does. */
    reportTime: (at: number): void =>
      receive({ type: 'reply', id: 0, code: 0, body: undefined, root: 0, at }),
  };
}
