// The public types of the package. The build copies this file to library.d.ts, so it has no imports.

/**
 * Boots a simulated Kubernetes cluster in this process. Its clock runs only while a call is pending.
 * The same options and calls give the same results.
 */
export declare function createCluster(options?: ClusterOptions): Promise<Cluster>;

/** Size and seed of a cluster. */
export interface ClusterOptions {
  /** Seed of all random choices: names, latencies, elections. Default 1. */
  readonly seed?: number;
  /** Workers (`worker-1` …) with 4 CPUs and 8Gi each, 0 to 1000. Default 3. */
  readonly nodes?: number;
  /** Control-plane nodes (`cp-1` …), 1 to 7. Default 3. */
  readonly controlPlanes?: number;
}

/** Cluster time: `'30s'`, `'1h30m'`, `'500ms'`, or a number of milliseconds. */
export type Duration = string | number;

/** A simulated cluster. It holds no timers or handles between calls and needs no closing. */
export interface Cluster {
  /** Applies YAML or objects as `kubectl apply` does. A refused object is a result, not an error. */
  apply(
    manifest: string | object | readonly object[],
    options?: { readonly namespace?: string },
  ): Promise<{ readonly results: readonly ApplyResult[] }>;
  /**
   * Runs a kubectl command line; the word `kubectl` is optional. A command that still runs after
   * `timeout` (default one hour of cluster time) is interrupted with exit code 124.
   */
  kubectl(line: string, options?: { readonly timeout?: Duration }): Promise<CommandResult>;
  /** Sends a request to the API as the administrator. Resolves for every HTTP status. */
  request<T = ApiObject>(request: ApiRequest): Promise<ApiResponse<T>>;
  /**
   * Watches a collection, such as `/api/v1/pods?labelSelector=app=web`. Resolves when the watch is
   * open. Events arrive while other calls run the clock. The listener may call the cluster; if it
   * throws or rejects, the pending calls (or else the next one) reject with its error.
   */
  watch<T = ApiObject>(path: string, listener: (event: WatchEvent<T>) => unknown): Promise<Watch>;
  /** Runs the clock as fast as possible. Returns the new time, ms since the Unix epoch. */
  advance(duration: Duration): Promise<number>;
  /** Returns the cluster's time, ms since the Unix epoch. */
  now(): Promise<number>;
  /** Starts or ends a fault. Its effects follow as the clock runs. */
  fault(fault: Fault): Promise<void>;
  /** Returns the whole state, which any cluster and the page can restore. */
  snapshot(): Promise<Uint8Array>;
  /** Replaces the state by a snapshot. Watches end and pending calls reject. */
  restore(snapshot: Uint8Array): Promise<void>;
  /** Returns a hash of the whole state: 16 hexadecimal digits. */
  hash(): Promise<string>;
}

/** The outcome for one object of a manifest. */
export interface ApplyResult {
  /** `Pod/default/web`; empty for a document that is no object. */
  readonly key: string;
  readonly verb: 'created' | 'configured' | 'unchanged' | 'failed';
  /** HTTP status; 0 when no request was answered. */
  readonly status: number;
  /** The text that kubectl prints. */
  readonly message: string;
  /** Line of the first mistake, or of the object's beginning; from 1. */
  readonly line: number;
  readonly warnings: readonly string[];
}

/** Output and exit code of a command line. */
export interface CommandResult {
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: number;
}

/** A request to the Kubernetes API. */
export interface ApiRequest {
  /** Default `GET`. */
  readonly method?: 'GET' | 'POST' | 'PUT' | 'PATCH' | 'DELETE';
  /** Path, with or without a query: `/api/v1/namespaces/default/pods?limit=2`. */
  readonly path: string;
  readonly query?: Readonly<Record<string, string | readonly string[]>>;
  /** The default content type is JSON; for PATCH merge patch, or JSON patch for an array. */
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: unknown;
}

/** The API server's response. */
export interface ApiResponse<T = ApiObject> {
  readonly status: number;
  readonly headers: Readonly<Record<string, string | readonly string[]>>;
  /** Decoded JSON, a `Status` for errors, or text for logs. */
  readonly body: T;
}

/** Any object of the API. Pass a type argument to `request` or `watch` for an exact type. */
export type ApiObject = Record<string, unknown>;

/** An event of a watch. */
export interface WatchEvent<T = ApiObject> {
  readonly type: 'ADDED' | 'MODIFIED' | 'DELETED' | 'BOOKMARK' | 'ERROR';
  readonly object: T;
}

/** An open watch. */
export interface Watch {
  stop(): void;
  /** Resolves when the watch has ended: by `stop`, by `restore`, or because the server closed it. */
  readonly closed: Promise<void>;
}

/** What calls reject with. */
export interface ClusterError extends Error {
  /** `BadArgument`, `BadSnapshot`, `Unreachable`, `Replaced`, `Crashed`, or a Status reason. */
  readonly code: string;
}

/** A fault, or its end. Targets: `worker-1` a machine, `cp-1/etcd` a process. */
export type Fault =
  /** Ends a machine or a process: SIGTERM, SIGKILL, or (machines mostly) loss of power. */
  | { readonly kind: 'stop'; readonly target: string; readonly how?: 'term' | 'kill' | 'power' }
  /** Starts a stopped target; does nothing to a running one. */
  | { readonly kind: 'start'; readonly target: string }
  /** Stop and start at once. */
  | { readonly kind: 'restart'; readonly target: string; readonly how?: 'term' | 'kill' | 'power' }
  /** Kills a container's main process. `target` is `namespace/pod`; without `container` the first. */
  | { readonly kind: 'kill-container'; readonly target: string; readonly container?: string }
  /** Cuts a machine off from all others, or from `from` only; `oneWay`: what it sends is lost. */
  | {
      readonly kind: 'partition';
      readonly target: string;
      readonly from?: string;
      readonly oneWay?: boolean;
    }
  /** Makes a machine's Links slow or lossy; absent fields stay as they are. */
  | {
      readonly kind: 'link';
      readonly target: string;
      readonly from?: string;
      readonly latencyMs?: number;
      readonly jitterMs?: number;
      /** 0 … 100 */
      readonly lossPercent?: number;
    }
  /** Sets a machine's available amount of a resource (`40Mi`); omit `available` to reset it. */
  | {
      readonly kind: 'pressure';
      readonly target: string;
      readonly resource: 'memory' | 'ephemeral-storage';
      readonly available?: string;
    }
  /** Restores all Links of a machine. */
  | { readonly kind: 'heal'; readonly target: string };
