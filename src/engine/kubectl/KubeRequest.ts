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
