import type {
  KubeRequest,
  KubeResponse,
  KubeWatchEvent,
} from '../../../engine/kubectl/KubeRequest.ts';
import type { SkippedObjects } from './SkippedObjects.ts';

/**
 * How kubectl reaches the cluster: requests, watches and the cluster's clock. In the page it is
 * the session with the worker, in tests a simulated API server, on the command line the engine.
 * Times are virtual: µs since the Unix epoch.
 */
export interface Transport {
  request(r: KubeRequest, signal?: AbortSignal): Promise<KubeResponse>;
  /** Opens a watch; resolves when it has ended, with the refusal if it was never opened. */
  watch(
    r: KubeRequest,
    onEvent: (e: KubeWatchEvent) => void,
    signal: AbortSignal,
  ): Promise<KubeResponse>;
  now(): number;
  /** Waits in the cluster's time. */
  sleep(us: number, signal: AbortSignal): Promise<void>;
  /** It acts for a file or a step, and waits for webhooks. See `patience.ts`. */
  readonly isPatient?: boolean | undefined;
  /** Learns how many objects `kubectl apply` is about to send. Returns a function to call afterwards. */
  beforeApply?(objects: number): (() => void) | undefined;
  /** Collects what an apply has not stored, so that problems can name it. */
  readonly skipped?: SkippedObjects | undefined;
}
