import type { MutatingWebhook } from '../../engine/api/admissionregistration/webhookFields.ts';
import type { ServerSettings } from '../../engine/apiserver/start/ServerSettings.ts';
import type { AskedPage, RequestFailure } from '../../engine/network/sockets/RequestFailure.ts';
import type { Programs } from '../../engine/runtime/Programs.ts';
import type { ForkSource } from '../../engine/scheduler/why/SchedulerFork.ts';
import type { RepeatedWrites } from './RepeatedWrites.ts';

/** The call of a webhook as it was then, with Go's error and the time in µs. */
export interface FailedReview {
  readonly hook: MutatingWebhook;
  readonly error: string;
  readonly at: number;
}

/** The last requests with a fault that no manifest predicts, because it depends on what a client sends. */
export interface LastRequests {
  /** Until another request with a body succeeds. */
  readonly tooLarge?: Extract<RequestFailure, { limit: number }> | undefined;
  /** A Gateway had no route for it. Until the same client finds one. */
  readonly unmatched?: (RequestFailure & AskedPage & { object: string; from: string }) | undefined;
  /** The address of a Service that had no endpoints. Until it accepts a connection. */
  readonly rejected?: string | undefined;
  /** `rewrite-target` has changed its path. */
  readonly rewritten?: AskedPage | undefined;
  /** The calls of webhooks that have failed, by name. Until one succeeds. */
  readonly webhooks?: Readonly<Record<string, FailedReview | undefined>>;
}

/** The code that would decide the next request or placement. Asking it changes nothing. */
export interface Deciders {
  readonly writes: RepeatedWrites;
  lastRequests(): LastRequests;
  programsOn(
    node: string,
  ): Pick<Programs, 'accepting' | 'findUdp' | 'hostOf' | 'serversOf'> | undefined;
  /** Changes with the files of a node's containers. */
  filesVersion(node: string): number | undefined;
  /** The limit that a running controller applies to an Ingress (`namespace/name`); 0 for none. */
  bodyLimit(ingress: string): number;
  /** Returns whether a proxy of a Gateway (`namespace/name`) has a route for a GET request. */
  hasRoute(gateway: string, page: AskedPage): boolean;
  /** Returns whether an API server would call a webhook, instead of warning that it cannot. */
  callsWebhook(hook: MutatingWebhook): boolean;
  /** The uids of the Pods whose requests wait for CPU time for seconds, each with its container. */
  overloaded(): Readonly<Record<string, string>>;
  scheduler(): ForkSource | undefined;
  /** The flags of an API server that runs. */
  serverSettings(): ServerSettings | undefined;
}
