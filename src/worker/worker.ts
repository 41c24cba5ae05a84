// The worker's entry. It shares no code with the files that it loads, because Safari runs an entry
// again when another file imports it.
import type { ToPage, ToWorker } from '../protocol/messages.ts';
import { withStoredBoot } from './load/withStoredBoot.ts';

declare const self: DedicatedWorkerGlobalScope;

const post = (message: ToPage): void => self.postMessage(message);

/** Resolves to the engine's receiver once it has been given all earlier messages. */
let receiver = import('./runWorker.ts').then(
  ({ runWorker }) => runWorker(post),
  (error: unknown) => post({ type: 'unloaded', message: String(error) }),
);

/** Only the first cluster waits for a download. */
let hasCluster = false;

self.onmessage = ({ data }: MessageEvent<ToWorker>) => {
  const message = hasCluster ? data : withStoredBoot(data);
  hasCluster ||= data.type === 'order' && 'config' in data.order;
  receiver = receiver.then(async (receive) => {
    receive?.(await message);
    return receive;
  });
};
setInterval(() => post({ type: 'alive' }), 1000);
