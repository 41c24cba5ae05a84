import type { ApiRequest, ApiResponse, CallingPod } from '../api/Request.ts';

/** The part of a packet of the simulated network that the API server reads. */
export interface HttpCall {
  readonly method?: string;
  /** With its query. */
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string;
  readonly client: Connection;
  readonly pod?: CallingPod;
}

/** The client's end of a connection. */
export interface Connection {
  readonly kernel: number;
  readonly task: number;
}

function parseQuery(text: string): Readonly<Record<string, string>> {
  const pairs = [...text.matchAll(/([^&=]+)=?([^&]*)/g)].map(([, name, value]) => {
    const decoded = value!
      .replaceAll('+', ' ')
      .replace(/%([\da-f]{2})/gi, (_, hex: string) => String.fromCharCode(parseInt(hex, 16)));
    return [name!, decoded] as const;
  });
  return Object.fromEntries(pairs);
}

/** Converts a request of a Pod. It has no user: only its token counts. A followed log is refused. */
export function apiRequestOf(call: HttpCall): ApiRequest | ApiResponse {
  const { method = 'GET', body } = call;
  const [path = '', text = ''] = call.path.split(/\?(.*)/s);
  const query = parseQuery(text);
  if ('follow' in query) return { code: 501, body: 'not modelled: a followed log from a Pod\n' };
  const headers = Object.entries(call.headers).map(([k, v]) => [k.toLowerCase(), v] as const);
  return { method, path, query, headers: Object.fromEntries(headers), body };
}

/** Converts a response for the simulated network. */
export function httpResponseOf({ code: status, body, denied, headers: own }: ApiResponse) {
  if (typeof body === 'string') return { status, server: '', body };
  const warning = Object.entries(own ?? {}).find(([name]) => /^warning$/i.test(name))?.[1];
  const headers = {
    'Content-Type': 'application/json',
    ...(warning && { Warning: [warning].flat().join('\n') }),
  };
  const response = { status, server: '', headers, body: JSON.stringify(body ?? {}, undefined, 2) };
  return denied ? { ...response, failure: { is: 'forbidden', ...denied } as const } : response;
}
