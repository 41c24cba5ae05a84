import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Server } from 'node:https';
import { createServer } from 'node:https';
import type { Duplex } from 'node:stream';
import { mediaType } from '../../../../engine/apiserver/body/readBody.ts';
import { DEFINITIONS } from '../../../../engine/apiserver/custom/definitions.ts';
import { flag, param } from '../../../../engine/apiserver/query.ts';
import type { ApiRequest, ApiResponse } from '../../../../engine/api/Request.ts';
import { requestInfo } from '../../../../engine/apiserver/requestInfo.ts';
import { openIdDocument } from '../../../../engine/apiserver/discovery/openId.ts';
import {
  badRequest,
  forbiddenText,
  panicked,
  unauthorized,
} from '../../../../engine/apiserver/status.ts';
import { goDuration } from '../../../../engine/go/duration.ts';
import { errorText } from '../../../../worker/run/Refusal.ts';
import type { Authenticator } from '../auth/Authenticator.ts';
import type { KeyPair } from '../auth/certificates.ts';
import type { LiveCluster } from '../cluster/LiveCluster.ts';
import { OpenApi } from '../openapi/OpenApi.ts';
import { decodeProtobuf } from '../protobuf/decodeProtobuf.ts';
import { refuseUpgrade, serveUpgrade } from '../streams/serveUpgrade.ts';
import { BodyReader } from './BodyReader.ts';
import { Metrics } from './Metrics.ts';
import { hasLoopbackHost } from '../../pageSocket.ts';
import { parseRequest } from './parseRequest.ts';
import { respond } from './respond.ts';
import { chunkedStream } from './ResponseStream.ts';
import { isWatch, serveWatch } from './serveWatch.ts';
import { streamLog } from './streamLog.ts';

/** The time for a request's body, unless its `timeout` is shorter. Models: --request-timeout */
const BODY_MS = 60_000;

/** Times are those of kube-apiserver. Its limit for headers is 1 MB. */
const LIMITS = {
  maxHeaderSize: 128 << 10,
  handshakeTimeout: 32_000,
  headersTimeout: 32_000,
  requestTimeout: BODY_MS + 5000,
  keepAliveTimeout: 90_000,
  connectionsCheckingInterval: 1000,
};

const CONNECTIONS_MAX = 4096;

/** The time that a client gets to read the refusal of a malformed request, ms. */
const LINGER_MS = 500;

/** Responds to HTTP parse errors as Go's server does. Other errors only close the connection. */
function refuseMalformed({ code }: NodeJS.ErrnoException, socket: Duplex): void {
  if (socket.writableEnded) return;
  if (!code?.startsWith('HPE_')) return void socket.destroy();
  const status =
    code === 'HPE_HEADER_OVERFLOW' ? '431 Request Header Fields Too Large' : '400 Bad Request';
  socket.end(`HTTP/1.1 ${status}\r\nConnection: close\r\n\r\n${status}`);
  setTimeout(() => socket.destroy(), LINGER_MS).unref();
}

/** Returns the request with its body as text. Protobuf is converted to JSON. */
function withBody(request: ApiRequest, body: Buffer): ApiRequest | ApiResponse {
  if (body.length === 0) return request;
  const binary =
    mediaType(request.headers?.['content-type']) === 'application/vnd.kubernetes.protobuf';
  const { method, path, query, headers, user } = request;
  if (!binary) return { method, path, query, headers, user, body: body.toString() } as ApiRequest;
  try {
    return {
      ...request,
      headers: { ...request.headers, 'content-type': 'application/json' },
      body: decodeProtobuf(body),
    };
  } catch (error) {
    return badRequest(`the object provided is unrecognized: ${(error as Error).message}`);
  }
}

/** The HTTPS server of the Kubernetes API. It authenticates; the engine does everything after that. */
export class ApiEndpoint {
  readonly server: Server;
  readonly #live: LiveCluster;
  readonly #authenticator: Authenticator;
  readonly #log: (line: string) => void;
  readonly #bodies = new BodyReader();
  readonly #metrics = new Metrics();
  readonly #openApi = new OpenApi();

  constructor(
    live: LiveCluster,
    authenticator: Authenticator,
    tls: KeyPair & { readonly ca: string },
    log: (line: string) => void,
  ) {
    this.#live = live;
    this.#authenticator = authenticator;
    this.#log = log;
    this.server = createServer(
      { ...tls, ...LIMITS, requestCert: true, rejectUnauthorized: false },
      (message, response) =>
        live.enqueue(() => this.#contain(response, () => this.#onRequest(message, response))),
    );
    this.server.maxConnections = CONNECTIONS_MAX;
    // Node pauses its parser until the previous response has left, and then refuses the TLS records that it
    // has already read (HPE_PAUSED). With a listener they wait in the socket's buffer.
    this.server.on('secureConnection', (socket) => socket.on('data', () => undefined));
    this.server.on('clientError', refuseMalformed);
    this.server.on('upgrade', (message, socket: Duplex, head: Buffer) => {
      socket.on('error', () => socket.destroy());
      this.#onUpgrade(message, socket, head).catch((error: unknown) => {
        log(`an upgrade failed: ${errorText(error)}`);
        socket.destroy();
      });
    });
  }

  #contain(response: ServerResponse, work: () => void): void {
    try {
      work();
    } catch (error) {
      this.#fail(response, error);
    }
  }

  #fail(response: ServerResponse, error: unknown): void {
    this.#log(`a request failed: ${errorText(error)}`);
    if (response.headersSent) response.destroy();
    else respond(response, panicked(error));
  }

  #authenticate(message: IncomingMessage): ApiRequest | ApiResponse {
    if (!hasLoopbackHost(message))
      return forbiddenText('the Host header must name localhost or 127.0.0.1', {});
    const user = this.#authenticator.userOf(message, this.#live.env);
    return user ? parseRequest(message, user) : unauthorized();
  }

  async #onUpgrade(message: IncomingMessage, socket: Duplex, head: Buffer): Promise<void> {
    const request = this.#authenticate(message);
    if ('code' in request) refuseUpgrade(socket, request);
    else await serveUpgrade(this.#live, request, { message, socket, head });
  }

  #onRequest(message: IncomingMessage, response: ServerResponse): void {
    if (message.destroyed) return;
    const request = this.#authenticate(message);
    if ('code' in request) return respond(response, request);
    if (request.method === 'GET') return this.#get(request, response);
    const timeout = param(request, 'timeout');
    const timeoutMs = Math.min(BODY_MS, ((timeout && goDuration(timeout)) || Infinity) / 1000);
    this.#bodies.read(message, timeoutMs, (body) =>
      this.#contain(response, () => {
        const whole = Buffer.isBuffer(body) ? withBody(request, body) : body;
        if ('code' in whole) respond(response, whole);
        else this.#send(whole, response);
      }),
    );
  }

  #get(request: ApiRequest, response: ServerResponse): void {
    if (isWatch(request)) {
      this.#metrics.watches++;
      response.on('close', () => {
        this.#metrics.watches--;
        this.#metrics.count(request, response.statusCode);
      });
      serveWatch(this.#live, request, chunkedStream(response));
    } else if (flag(request, 'follow') && requestInfo(request.path).subresource === 'log') {
      streamLog(this.#live, request, chunkedStream(response)).catch((error: unknown) =>
        this.#fail(response, error),
      );
    } else this.#send(request, response);
  }

  #send(request: ApiRequest, response: ServerResponse): void {
    this.#live.send(request, (answer) =>
      this.#contain(response, () => {
        // These codes show that the engine has authorized the request.
        const allowed =
          request.method === 'GET' &&
          (answer.code === 200 || answer.code === 404 || answer.code === 501);
        const result = (allowed && this.#document(request)) || answer;
        this.#metrics.count(request, result.code);
        respond(response, result);
      }),
    );
  }

  /** Returns what is served at a path that the engine lacks. */
  #document(request: ApiRequest): ApiResponse | undefined {
    const { path } = request;
    if (path.startsWith('/api')) return undefined;
    const { env } = this.#live;
    if (path.startsWith('/openapi/')) return this.#openApi.get(request, env.list(DEFINITIONS, ''));
    if (path === '/metrics') return { code: 200, body: this.#metrics.text(env) };
    const { port } = this.server.address() as { port: number };
    return openIdDocument(path, this.#authenticator, `https://127.0.0.1:${port}`);
  }
}
