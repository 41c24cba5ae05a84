import type { KubeRequest, KubeResponse } from '../../engine/kubectl/KubeRequest.ts';
import { textAt } from '../kubectl/print/read.ts';
import { Refusal } from '../../worker/run/Refusal.ts';
import type { ApiRequest, ApiResponse, Watch, WatchEvent } from './api.ts';
import type { Driver } from './Driver.ts';

/** Returns a value as it would arrive over HTTP: dates as text, no undefined fields. */
function overWire<T>(value: T): T {
  return value === undefined ? value : (JSON.parse(JSON.stringify(value)) as T);
}

function defaultContentType({ method, body }: ApiRequest): string {
  if (method !== 'PATCH') return 'application/json';
  return Array.isArray(body) ? 'application/json-patch+json' : 'application/merge-patch+json';
}

function toKubeRequest(request: ApiRequest): KubeRequest {
  if (typeof request?.path !== 'string' || !/^\/(?!\/)/.test(request.path)) {
    throw new Refusal(
      'BadArgument',
      'path must be a text that begins with "/", such as /api/v1/pods',
    );
  }
  const { method = 'GET', body } = request;
  const { pathname, searchParams } = new URL(request.path, 'https://cluster');
  const query: Record<string, string | readonly string[]> = {};
  for (const [name, value] of Object.entries(request.query ?? {})) {
    for (const one of [value].flat()) searchParams.append(name, one);
  }
  for (const [name, value] of searchParams) {
    const all = searchParams.getAll(name);
    query[name] = all.length > 1 ? all : value;
  }
  const headers: Record<string, string> =
    body === undefined ? {} : { 'content-type': defaultContentType(request) };
  for (const [name, value] of Object.entries(request.headers ?? {}))
    headers[name.toLowerCase()] = value;
  return overWire({ method, path: decodeURIComponent(pathname), query, headers, body });
}

function errorOf({ code, body }: KubeResponse): Refusal {
  if (code === 0) return new Refusal('Unreachable', `no API server answered: ${String(body)}`);
  const reason = textAt(body, 'reason') || (code === 404 ? 'NotFound' : 'BadRequest');
  return new Refusal(reason, textAt(body, 'message') || String(body).trim());
}

/** Implements `Cluster.request`. */
export async function sendRequest<T>(driver: Driver, request: ApiRequest): Promise<ApiResponse<T>> {
  const kubeRequest = toKubeRequest(request);
  if (['watch', 'follow'].some((name) => /^(true|1)$/.test(String(kubeRequest.query?.[name])))) {
    throw new Refusal('BadArgument', 'request() returns one response; use watch() for a stream');
  }
  const response = await driver.request(kubeRequest);
  if (response.code === 0) throw errorOf(response);
  return {
    status: response.code,
    headers: response.headers ?? {},
    body: overWire(response.body as T),
  };
}

/** Implements `Cluster.watch`. */
export async function openWatch<T>(
  driver: Driver,
  path: string,
  listener: (event: WatchEvent<T>) => unknown,
): Promise<Watch> {
  if (typeof listener !== 'function') throw new Refusal('BadArgument', 'watch() needs a listener');
  const request = toKubeRequest({ path });
  let stop!: () => void;
  let onClosed!: () => void;
  const closed = new Promise<void>((resolve) => (onClosed = resolve));
  const notify = async (event: unknown): Promise<unknown> =>
    listener(overWire(event as WatchEvent<T>));
  const { run } = driver;
  const onError = (error: unknown): void => {
    // After a restore the listener's pending calls reject; that is no error of the new state.
    if (driver.run === run) driver.fail(error);
  };
  const response = await driver.runUntil<KubeResponse>((done) => {
    stop = driver.open(
      { ...request, query: { ...request.query, watch: 'true' } },
      {
        onOpen: done,
        onEvent: (event) => void notify(event).catch(onError),
        onClose() {
          done({ code: 0, body: 'connection refused' });
          onClosed();
        },
      },
    );
  });
  if (response.code !== 200) throw errorOf(response);
  return { stop, closed };
}
