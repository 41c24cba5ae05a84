import type { ApiRequest, ApiResponse, UserInfo } from '../../../engine/api/Request.ts';

/** A request as a case has it. */
export interface CaseRequest {
  readonly method: string;
  readonly path: string;
  readonly query?: Readonly<Record<string, string | readonly string[]>>;
  readonly headers?: Readonly<Record<string, string>>;
  /** A string is sent unchanged, anything else as JSON. */
  readonly body?: unknown;
  /** The administrator's when absent; `''` is anonymous. */
  readonly token?: string;
  /** The path of the only part of the body that is kept; `*` keeps the keys of a map. */
  readonly keys?: string;
}

/** An answer as a case has it. */
export interface CaseResponse {
  readonly code: number;
  readonly headers?: Readonly<Record<string, unknown>>;
  readonly body: unknown;
}

export interface CaseStep {
  /** Seconds to wait before the request. */
  readonly pause?: number;
  /** Repeats the request until it gets this code, for at most these seconds. */
  readonly retry?: { readonly code: number; readonly seconds: number };
  readonly request: CaseRequest;
  /** Is absent until the case is recorded. */
  readonly response?: CaseResponse;
}

/** A file of `e2e/recordings/golden/api`. */
export interface ApiCase {
  readonly name?: string;
  readonly about?: string;
  /** Requests that must succeed. `pause` is in seconds after the request. */
  readonly setup?: readonly (CaseRequest & { readonly pause?: number })[];
  readonly steps: readonly CaseStep[];
  /** Requests that remove cluster-scoped objects, which the next case must not find. */
  readonly cleanup?: readonly CaseRequest[];
}

/** A real or a simulated API server. */
export interface CaseServer {
  /** The body of a watch is the list of its events. */
  ask(request: ApiRequest): ApiResponse | Promise<ApiResponse>;
  pause(seconds: number): void | Promise<void>;
}

/** What a server answered to a case. */
export type Answers = Readonly<Record<'setup' | 'step', readonly ApiResponse[]>>;

/** The server's users, by bearer token. */
export const CASE_USERS: Readonly<Record<string, UserInfo>> = {
  'admin-token': user('admin', ['system:masters']),
  'alice-token': user('alice', ['dev-team']),
  'bob-token': user('bob', ['ops-team', 'auditors']),
  'carol-token': user('carol', []),
};

/** The server's range of Service addresses. */
export const CASE_SERVICE_RANGE = '10.96.0.0/16';

/** The port of a Service that accepts connections and never answers. All others refuse them. */
export const CASE_SILENT_PORT = 9443;

function user(username: string, groups: readonly string[]): UserInfo {
  return { username, uid: `uid-${username}`, groups: [...groups, 'system:authenticated'] };
}

const RETRY_SECONDS = 0.25;

/** Sends the requests of a case. Throws when one of its setup fails. */
export async function playCase(given: ApiCase, server: CaseServer): Promise<Answers> {
  const answers = { setup: [] as ApiResponse[], step: [] as ApiResponse[] };
  const ask = async (r: CaseRequest): Promise<ApiResponse> =>
    server.ask(toRequest(substitute(r, answers)));
  try {
    for (const request of given.setup ?? []) {
      const answer = await ask(request);
      if (answer.code < 200 || answer.code > 299) {
        const what = `setup ${answers.setup.length} (${request.method} ${request.path})`;
        throw new Error(`${what} got ${answer.code}: ${JSON.stringify(answer.body)}`);
      }
      answers.setup.push(answer);
      if (request.pause) await server.pause(request.pause);
    }
    for (const { pause, retry, request } of given.steps) {
      if (pause) await server.pause(pause);
      let answer = await ask(request);
      for (
        let s = 0;
        s < (retry?.seconds ?? 0) && answer.code !== retry?.code;
        s += RETRY_SECONDS
      ) {
        await server.pause(RETRY_SECONDS);
        answer = await ask(request);
      }
      answers.step.push(answer);
    }
    return answers;
  } finally {
    for (const request of given.cleanup ?? []) await ask(request);
  }
}

function toRequest(r: CaseRequest): ApiRequest {
  const headers: Record<string, string> = { 'user-agent': 'recorder/1' };
  const token = r.token ?? 'admin-token';
  if (token !== '') headers['authorization'] = `Bearer ${token}`;
  for (const [k, v] of Object.entries(r.headers ?? {})) headers[k.toLowerCase()] = v;
  const request = { method: r.method, path: r.path, headers, ...(r.query && { query: r.query }) };
  if (r.body === undefined) return request;
  headers['content-type'] ??= 'application/json';
  const text = typeof r.body === 'string' ? r.body : JSON.stringify(r.body);
  const body = text.replace(/%\{REPEAT:(.):(\d+)\}/g, (_, c: string, n) => c.repeat(Number(n)));
  return { ...request, body };
}

/** Replaces references such as `${step.0.metadata.uid}`; a value that is absent becomes `''`. */
function substitute<T>(value: T, answers: Answers): T {
  if (typeof value === 'string') {
    return value.replace(/\$\{(setup|step)\.(\d+)\.([^}]+)\}/g, (_, of: keyof Answers, n, path) => {
      let found = answers[of][Number(n)]?.body;
      for (const k of String(path).split('.')) found = (found as Record<string, unknown>)?.[k];
      return typeof found === 'string' ? found : (JSON.stringify(found) ?? '');
    }) as T;
  }
  if (Array.isArray(value)) return value.map((v) => substitute(v, answers)) as T;
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([k, v]) => [k, substitute(v, answers)]),
  ) as T;
}
