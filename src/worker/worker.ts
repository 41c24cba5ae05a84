// The worker's entry. It shares no code with the files that it loads, because Safari runs an entry
// again when another file imports it.
import type { Prefetch, ToPage, ToWorker } from '../protocol/messages.ts';
import { BootDownloads } from './load/BootDownloads.ts';
import { STORED_BOOTS } from './load/storedBoots.ts';

declare const self: DedicatedWorkerGlobalScope;

const post = (message: ToPage): void => self.postMessage(message);

/** The build replaces these names with URLs. The development server has only one file. */
const [SHARED, OWN, ...SECOND] = [
  '%sharedFirst%',
  '%runWorker%',
  '%sharedSecond%',
  '%questions%',
].filter((name) => name.endsWith('.js'));

/** Puts a file into the browser's cache. Its import reports a failure. */
const fillCache = (url: string): Promise<unknown> =>
  fetch(url)
    .then((response) => response.arrayBuffer())
    .catch(() => undefined);

/** Requests the second download before it compiles the first, so that the network stays busy. */
async function loadEngine() {
  if (SHARED && OWN) {
    import(/* @vite-ignore */ SHARED).catch(() => undefined);
    await fillCache(OWN);
  }
  const second = Promise.all(SECOND.map(fillCache));
  return import('./runWorker.ts').then(
    ({ runWorker }) => runWorker(post, second),
    (error: unknown) => post({ type: 'unloaded', message: String(error) }),
  );
}

/** Resolves to the engine's receiver once it has been given all earlier messages. */
let receiver = loadEngine();

const boots = new BootDownloads(STORED_BOOTS);

function prefetch({ configs }: Prefetch): void {
  for (const config of configs) boots.request(config);
  post({ type: 'prefetching' });
}

self.onmessage = ({ data }: MessageEvent<ToWorker | Prefetch>) => {
  if (data.type === 'prefetch') return prefetch(data);
  const message = boots.addTo(data);
  receiver = receiver.then(async (receive) => {
    receive?.(await message);
    return receive;
  });
};
setInterval(() => post({ type: 'alive' }), 1000);
