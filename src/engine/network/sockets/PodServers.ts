/** An HTTP request. */
export interface HttpRequestLine {
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
}

/** An HTTP response. */
export interface HttpResponse {
  /** 0: it is not HTTP; without a body the server just closed the connection. */
  readonly status: number;
  readonly server: string;
  readonly body: string;
  /** Headers besides the standard ones. */
  readonly headers?: Readonly<Record<string, string>>;
  /** IP of the responding Pod. Not part of the message; used for counting responses. */
  readonly by?: string;
}

/** Processes of a machine's containers that listen, as the network sees them. */
export interface PodServers {
  /** The running container of a Pod that listens on a port; `host`: of Pods in the node's network. */
  listener(uid: string, port: number): string | undefined;
  /** The program of a container: `nginx`, `coredns`. */
  programOf(container: string): string;
  /** Returns a container's response to a GET, and its delay in µs. */
  http(
    container: string,
    request: HttpRequestLine,
    from: string,
  ): { readonly delayUs: number; readonly response: HttpResponse };
}
