import type { TrialWorker } from '../../../course/lessons/experiment/TrialPort.ts';
import type { Prefetch, ToPage } from '../../../protocol/messages.ts';
import { scenarioConfig } from '../../../course/scenarios/scenarios.ts';

/** A worker that was started ahead of its first run. */
let spare: TrialWorker | undefined;

function createWorker(): TrialWorker {
  const worker = new Worker(new URL('../../../worker/worker.ts', import.meta.url), {
    type: 'module',
  });
  let receiver: ((message: ToPage) => void) | undefined;
  /** The worker reports a failure once, perhaps while no run is listening. */
  let failure: ToPage | undefined;
  const take = (message: ToPage): void => {
    if (message.type === 'unloaded' || message.type === 'crash') failure = message;
    if (message.type === 'ready') failure = undefined;
    receiver?.(message);
  };
  worker.onmessage = ({ data }: MessageEvent<ToPage>) => take(data);
  worker.onerror = (event) => {
    event.preventDefault();
    const { message } = event;
    // A worker whose script could not be fetched reports a plain Event.
    take(message ? { type: 'crash', message, keyframe: -1 } : { type: 'unloaded', message: '' });
  };
  worker.postMessage({
    type: 'prefetch',
    configs: [scenarioConfig('lesson', 1)],
  } satisfies Prefetch);
  return {
    post: (message) => worker.postMessage(message),
    listen(receive) {
      receiver = receive;
      if (failure) receive(failure);
    },
    end: () => worker.terminate(),
  };
}

/** Starts the worker's downloads while the code that will use it is still loading. */
export function startExperimentWorker(): void {
  spare ??= createWorker();
}

/** Returns a worker that has nothing to do with the page's own cluster. The caller must end it. */
export function takeExperimentWorker(): TrialWorker {
  const worker = spare ?? createWorker();
  spare = undefined;
  return worker;
}

/** Ends a worker that no run has taken. */
export function endSpareWorker(): void {
  spare?.end();
  spare = undefined;
}
