import type { ToPage, ToWorker } from '../protocol/messages.ts';
import { PROTOCOL_VERSION } from '../protocol/messages.ts';
import { fetchPictureReaders, fetchQuestions } from './fetchQuestions.ts';
import { Host } from './Host.ts';
import { Visits } from './keep/Visits.ts';
import { EarlyMessages } from './load/EarlyMessages.ts';
import { PictureQuestions } from './load/PictureQuestions.ts';
import type { Scheduler } from './Loop.ts';
import { Loop } from './Loop.ts';
import { errorText } from './run/Refusal.ts';

const clock = (): number => performance.now();

function browserScheduler(): Scheduler {
  // Browsers delay nested timers, but not the messages of a channel.
  const { port1, port2 } = new MessageChannel();
  return {
    clock,
    soon(callback) {
      port1.onmessage = callback;
      port2.postMessage(0);
    },
    after(ms, callback) {
      const timer = setTimeout(callback, ms);
      return () => clearTimeout(timer);
    },
  };
}

/**
 * Starts the worker's loop, and returns the receiver of the page's messages.
 * @param second Resolves when the entry's attempt at the second download has ended.
 */
export function runWorker(
  post: (m: ToPage) => void,
  second: Promise<unknown>,
): (m: ToWorker) => void {
  const host = new Host(post, clock);
  const visits = new Visits(host, post, clock);
  const fail = (error: unknown): void =>
    post({ type: 'crash', message: errorText(error), keyframe: -1 });
  const loop = new Loop(host, visits, browserScheduler(), fail);
  const pictures = new PictureQuestions((m) => loop.receive(m), loadPictures);
  const early = new EarlyMessages((m) => pictures.receive(m), post);

  async function loadPictures(): Promise<void> {
    await fetchPictureReaders((error, attempt) => {
      if (attempt === 1) post({ type: 'unloaded', message: String(error) });
    });
    post({ type: 'ready', version: PROTOCOL_VERSION });
  }

  void second.then(async () => {
    const questions = await fetchQuestions((error) => early.fail(error));
    loop.complete(questions);
    post({ type: 'ready', version: PROTOCOL_VERSION });
    early.release();
  });
  return (m) => early.receive(m);
}
