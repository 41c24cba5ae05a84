import type { IncomingMessage } from 'node:http';
import { createInterface } from 'node:readline';
import { buffer } from 'node:stream/consumers';
import { setTimeout as delay } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { gunzipSync } from 'node:zlib';
import { sendGet } from '../network/sendGet.ts';
import { CredentialCache } from './login/CredentialCache.ts';
import type { Login } from './login/loadLogin.ts';
import type { Credential } from './login/obtainCredential.ts';

/** As in client-go: how often a request is repeated, and the wait after a connection was reset. */
const RETRIES = 10;
const RESET_WAIT_MS = 1000;

/** A longer `Retry-After` is reported as an error, because waiting silently would look like a hang. */
const RETRY_AFTER_MAX_MS = 60_000;

/** The server's clock counts when its `Date` differs by more than this. */
const SKEW_MS = 2000;

type Query = Readonly<Record<string, string | number | boolean>>;

/** One request. It fails when the server sends nothing for `idleMs`. */
export interface Read {
  readonly path: string;
  readonly query?: Query;
  readonly idleMs: number;
  /** How often it is repeated while the server is busy. The default is 10. */
  readonly retries?: number;
  readonly signal: AbortSignal;
}

/** A response of the API server other than 200. */
export class StatusError extends Error {
  readonly code: number;

  constructor(code: number, message: string) {
    super(message);
    this.code = code;
  }
}

function messageIn(body: string): string | undefined {
  try {
    return (JSON.parse(body) as { readonly message?: string }).message;
  } catch {
    return undefined;
  }
}

async function bodyOf(response: IncomingMessage): Promise<string> {
  const bytes = await buffer(response);
  return String(response.headers['content-encoding'] === 'gzip' ? gunzipSync(bytes) : bytes);
}

/** Returns how long a busy server asks the client to wait; undefined if the response is final. */
function retryAfterMs({ statusCode = 0, headers }: IncomingMessage): number | undefined {
  const seconds = headers['retry-after'] ?? '';
  if ((statusCode !== 429 && statusCode < 500) || !/^\d+$/.test(seconds)) return undefined;
  const ms = Number(seconds) * 1000;
  return ms <= RETRY_AFTER_MAX_MS ? ms : undefined;
}

/** A client of the API that can send nothing but GET. */
export class ReadClient {
  /** The server's clock minus the local one, ms. */
  skewMs = 0;
  /** The `file` of its login. */
  readonly kubeconfig: string;
  readonly context: string;
  /** The Namespace of the context. */
  readonly namespace: string;
  readonly #login: Login;
  readonly #credentials: CredentialCache;
  readonly #wait: (ms: number, signal: AbortSignal) => Promise<void>;

  /** `warn` receives the reason when a login fails. */
  constructor(
    login: Login,
    warn: (text: string) => void,
    wait = (ms: number, signal: AbortSignal): Promise<void> => delay(ms, undefined, { signal }),
  ) {
    this.kubeconfig = login.file;
    this.context = login.context;
    this.namespace = login.namespace;
    this.#login = login;
    this.#credentials = new CredentialCache(login, warn);
    this.#wait = wait;
  }

  /** Returns the body of a get or a list. */
  async text(read: Read): Promise<string> {
    return bodyOf(await this.#open(read, 'gzip'));
  }

  /** Passes each line of a watch on, until the server ends it. */
  async lines(read: Read, take: (line: string) => void): Promise<void> {
    const response = await this.#open(read, 'identity');
    try {
      for await (const line of createInterface({ input: response, crlfDelay: Infinity }))
        if (line !== '') take(line);
      if (!response.complete) throw new Error('the connection was closed');
    } finally {
      response.destroy();
    }
  }

  /** Stops a login that is still in progress. */
  close(): void {
    this.#credentials.close();
  }

  /** Returns a response with status 200. The request is repeated while the server is busy. */
  async #open(read: Read, encoding: string): Promise<IncomingMessage> {
    for (let left = read.retries ?? RETRIES; ; left--) {
      const response = await this.#sendLoggedIn(read, encoding).catch(
        (error: NodeJS.ErrnoException) => {
          if (error.code !== 'ECONNRESET' || left === 0) throw error;
        },
      );
      if (response?.statusCode === 200) return response;
      const waitMs = response ? retryAfterMs(response) : RESET_WAIT_MS;
      if (response && (waitMs === undefined || left === 0)) {
        const { statusCode: code = 0, statusMessage } = response;
        throw new StatusError(
          code,
          messageIn(await bodyOf(response)) ?? `${code} ${statusMessage}`,
        );
      }
      response?.destroy();
      await this.#wait(waitMs ?? 0, read.signal);
    }
  }

  /** After a 401, logs in again and repeats the request if that gave another credential. */
  async #sendLoggedIn(read: Read, encoding: string): Promise<IncomingMessage> {
    const credential = await this.#credentials.current();
    const response = await this.#send(read, encoding, credential);
    if (response.statusCode !== 401) return response;
    const message = messageIn(await bodyOf(response)) ?? `401 ${response.statusMessage}`;
    const renewed = await this.#credentials.current();
    if (isDeepStrictEqual(renewed, credential)) throw new StatusError(401, message);
    return this.#send(read, encoding, renewed);
  }

  async #send(
    { path, query = {}, idleMs, signal }: Read,
    encoding: string,
    credential: Credential,
  ): Promise<IncomingMessage> {
    const { server, proxy, authority, cluster } = this.#login;
    const url = new URL(server);
    url.pathname = url.pathname.replace(/\/+$/, '') + path;
    url.search = '';
    for (const [name, value] of Object.entries(query)) url.searchParams.set(name, String(value));
    const headers = {
      ...credential.headers,
      'User-Agent': 'kubarium-view',
      'Accept-Encoding': encoding,
    };
    const tls = {
      ...credential.certificate,
      ca: authority,
      // Go trusts every certificate of certificate-authority, also one that is not a root.
      // Without an authority, this option would make Node 20 ignore NODE_EXTRA_CA_CERTS.
      allowPartialTrustChain: authority !== undefined,
      servername: cluster['tls-server-name'],
      ...(cluster['insecure-skip-tls-verify'] && { rejectUnauthorized: false }),
    };
    const response = await sendGet(url, { headers, proxy, tls, idleMs, signal });
    const skew = Date.parse(response.headers.date ?? '') - Date.now();
    if (!Number.isNaN(skew)) this.skewMs = Math.abs(skew) > SKEW_MS ? skew : 0;
    if (response.statusCode === 401) this.#credentials.noteRefusal(credential);
    return response;
  }
}
