/** A request to the API server. Without `user` or a token it is the administrator's. */
export interface KubeRequest {
  readonly method: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';
  /** Path without the query, `/api/v1/namespaces/default/pods`. */
  readonly path: string;
  readonly query?: Readonly<Record<string, string | readonly string[]>>;
  /** Lower-case names. */
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: unknown;
  /** It waits for whatever happens next, like a watch, and no story shows it. */
  readonly background?: true;
  /** The subject of the client's certificate. */
  readonly user?: { readonly username: string; readonly groups: readonly string[] };
}

/** The API server's response. `code` is 0 when no server responded. */
export interface KubeResponse {
  readonly code: number;
  readonly headers?: Readonly<Record<string, string | readonly string[]>>;
  readonly body: unknown;
}

/** One event of an open watch. */
export interface KubeWatchEvent {
  readonly type: string;
  readonly object: unknown;
}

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
}
