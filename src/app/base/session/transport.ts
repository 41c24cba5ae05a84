import type { Stream } from '../../../protocol/messages.ts';
import { SkippedObjects } from '../../../clients/kubectl/client/SkippedObjects.ts';
import { useCluster } from '../stores/clusterStore.ts';
import type { Transport } from '../../../clients/kubectl/client/Transport.ts';
import type {
  KubeRequest,
  KubeResponse,
  KubeWatchEvent,
} from '../../../engine/kubectl/KubeRequest.ts';
import { needEveryFrame } from '../stores/everyFrame.ts';
import { useTime } from '../stores/timeStore.ts';
import { scripted } from '../stores/workStore.ts';
import { isLargeApply } from './largeApply.ts';
import { holdAsking } from './repeatAsking.ts';
import type { OnStream, Open, Sender } from './session.ts';
import { session } from './session.ts';

/** What the editor, the terminal and scripts could not apply to the present cluster. */
export const skipped = new SkippedObjects();
useCluster.subscribe(({ epoch }, was) => {
  if (epoch !== was.epoch) skipped.clear();
});

/** How a transport handles a paused clock, and the callback for its commands. */
interface TransportOptions {
  /** Advances a paused clock exactly until each response; otherwise requests wait for Play. */
  readonly run: boolean;
  /** Runs the clock at full speed to each response, so that bulk requests are not animated. */
  readonly hurry?: boolean;
  /** Its requests are those of a lesson or a lecture, and so no work of the user's. */
  readonly isScripted?: boolean;
  /** No story shows its requests. */
  readonly background?: boolean;
  /**
   * For interactive use: a watch or a polling delay waits for Play instead of advancing a paused
   * clock. This callback gets a promise that settles when that wait ends.
   */
  readonly onStanding?: (over: Promise<unknown>) => void;
  readonly sender?: Sender;
  readonly onRoot?: (root: number) => void;
}

/** Waits until the page's clock reaches `until` or the signal aborts. */
function clockAt(until: number, signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const release = needEveryFrame();
    const stop = useTime.subscribe((s) => {
      if (s.now >= until) end();
    });
    function end(): void {
      release();
      stop();
      signal.removeEventListener('abort', end);
      resolve();
    }
    signal.addEventListener('abort', end);
    if (signal.aborted || useTime.getState().now >= until) end();
  });
}

/** Runs a watch on the stream that `open` opens. */
export function watchThrough(
  r: KubeRequest,
  onEvent: (e: KubeWatchEvent) => void,
  signal: AbortSignal,
  open: (stream: Open, on: OnStream) => () => void,
): Promise<KubeResponse> {
  const { path, query, headers, user } = r;
  return new Promise((resolve) => {
    let opened: KubeResponse = { code: 0, body: 'connection refused' };
    const on = (s: Stream['step']): void => {
      if (s.step === 'opened') opened = { code: s.code, body: s.body };
      else if (s.step === 'closed') resolve(opened);
      else if (s.step === 'events') {
        for (const { change, object } of s.events) onEvent({ type: change, object });
      }
    };
    const rest = { ...(query ? { query } : {}), ...(headers ? { headers } : {}) };
    const cancel = open({ path, ...rest, user, batch: true }, on);
    if (signal.aborted) cancel();
    else signal.addEventListener('abort', cancel, { once: true });
  });
}

/** Returns kubectl's transport in the page, which uses the session with the worker. */
export function sessionTransport(options: TransportOptions): Transport {
  const { run, onRoot, onStanding, sender, background = false } = options;
  const runs = run && !onStanding;
  let largeApplies = 0;
  const stands = (): boolean => !useTime.getState().running;
  const waits = <T>(over: Promise<T>): Promise<T> => {
    if (stands()) onStanding?.(over);
    return over;
  };
  return {
    async request(r: KubeRequest): Promise<KubeResponse> {
      if (r.background) return waits(session.call({ ...r, run: runs }, sender));
      const hurry =
        options.hurry === true || largeApplies > 0 || r.query?.['continue'] !== undefined;
      const call = () => session.call({ ...r, run, hurry, background }, sender);
      const { code, body, headers, root } = await (options.isScripted ? scripted(call) : call());
      onRoot?.(root);
      return { code, body, ...(headers ? { headers } : {}) };
    },
    watch: (r, onEvent, signal) =>
      waits(
        watchThrough(r, onEvent, signal, (stream, on) =>
          session.open({ ...stream, run: runs }, on),
        ),
      ),
    skipped,
    beforeApply(objects) {
      if (!isLargeApply(objects)) return undefined;
      const release = holdAsking();
      largeApplies++;
      return () => {
        largeApplies--;
        release();
      };
    },
    now: () => session.now,
    async sleep(us, signal) {
      if (runs && stands()) await session.order({ ask: 'advance', us });
      else await waits(clockAt(session.now + us, signal));
    },
  };
}

/** The transport of the page's own panels: while the clock is paused, requests wait for it. */
export const transport: Transport = sessionTransport({ run: false });
