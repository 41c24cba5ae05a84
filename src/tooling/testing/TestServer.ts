import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import type { ClientRequest, IncomingHttpHeaders, IncomingMessage } from 'node:http';
import type { RequestOptions } from 'node:https';
import { request } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { buffer } from 'node:stream/consumers';
import { WebSocket } from 'ws';
import { parse } from 'yaml';
import type { Credentials } from '../../clients/cli/serve/auth/credentials.ts';
import { loadCredentials } from '../../clients/cli/serve/auth/credentials.ts';
import type { Served, ServeOptions } from '../../clients/cli/serve/startServer.ts';
import { startServer } from '../../clients/cli/serve/startServer.ts';

/** A whole response. `json` is undefined for other content. */
export interface TestResponse<T> {
  readonly code: number;
  readonly headers: IncomingHttpHeaders;
  readonly bytes: Buffer;
  readonly json: T;
}

/** `kubarium serve` in this process on free ports, with a client as its administrator. For tests. */
export class TestServer {
  readonly served: Served;
  readonly credentials: Credentials;
  /** A temporary folder with the keys. */
  readonly home: string;
  readonly logged: readonly string[];

  private constructor(
    served: Served,
    credentials: Credentials,
    home: string,
    logged: readonly string[],
  ) {
    this.served = served;
    this.credentials = credentials;
    this.home = home;
    this.logged = logged;
  }

  /** Starts a cluster with one worker at ten times the real speed. */
  static async start(options: Partial<ServeOptions> = {}): Promise<TestServer> {
    const home = options.home ?? mkdtempSync(join(tmpdir(), 'kubarium-'));
    const logged: string[] = [];
    const defaults = {
      nodes: 1,
      speed: 10,
      port: 0,
      data: undefined,
      manifests: [],
      tokens: [],
      without: [],
    };
    const served = await startServer({
      ...defaults,
      home,
      log: (line) => logged.push(line),
      ...options,
    });
    return new TestServer(served, await loadCredentials(home), home, logged);
  }

  /** Stops the server and deletes its folder. Throws when the server has logged an error. */
  stop(): void {
    this.served.close();
    rmSync(this.home, { recursive: true, force: true });
    if (this.logged.length > 0) throw new Error(this.logged.join('\n'));
  }

  /** Begins a request on a connection of its own. */
  begin(path: string, options: RequestOptions = {}): ClientRequest {
    const { authority, adminToken } = this.credentials;
    const headers = {
      authorization: `Bearer ${adminToken}`,
      connection: 'keep-alive',
      ...(options.headers as object),
    };
    return request(this.served.apiUrl + path, {
      ca: authority.cert,
      servername: 'localhost',
      agent: false,
      ...options,
      headers,
    });
  }

  /** Returns a response whose body is still to be read. */
  async open(
    path: string,
    options: RequestOptions = {},
    body?: string | Buffer,
  ): Promise<IncomingMessage> {
    const sent = this.begin(path, options)
      .on('error', () => undefined)
      .end(body);
    return (await once(sent, 'response'))[0] as IncomingMessage;
  }

  /** Sends a request and reads its response. */
  async send<T = { readonly message: string }>(
    path: string,
    options: RequestOptions = {},
    body?: string | Buffer,
  ): Promise<TestResponse<T>> {
    const response = await this.open(path, options, body);
    const { statusCode: code = 0, headers } = response;
    const bytes = await buffer(response);
    return {
      code,
      headers,
      bytes,
      json: (bytes.toString('utf8', 0, 1) === '{' ? JSON.parse(bytes.toString()) : undefined) as T,
    };
  }

  /** Posts an object that is written as YAML. */
  post<T = { readonly message: string }>(
    path: string,
    yaml: string,
    options: RequestOptions = {},
  ): Promise<TestResponse<T>> {
    return this.send(path, { method: 'POST', ...options }, JSON.stringify(parse(yaml)));
  }

  /** Opens a WebSocket, sends the texts, and returns all messages until the server closes it. */
  async messages(
    path: string,
    protocol: string | string[],
    sent: string[] = [],
    token = this.credentials.adminToken,
  ): Promise<string[]> {
    const { authority } = this.credentials;
    const headers = token === '' ? {} : { authorization: `Bearer ${token}` };
    const socket = new WebSocket(this.served.apiUrl + path, protocol, {
      ca: authority.cert,
      headers,
    });
    const messages: string[] = [];
    socket.on('open', () => sent.forEach((part) => socket.send(Buffer.from(part))));
    socket.on('message', (data: Buffer) => messages.push(String(data)));
    await once(socket, 'close');
    return messages;
  }

  /** Watches a collection and returns the object of the first event whose JSON matches. */
  async until<T = unknown>(path: string, pattern: RegExp): Promise<T> {
    const response = await this.open(`${path}${path.includes('?') ? '&' : '?'}watch=true`);
    for await (const line of createInterface(response).on('error', () => undefined)) {
      if (!pattern.test(line)) continue;
      response.destroy();
      return (JSON.parse(line) as { object: T }).object;
    }
    throw new Error(`the watch of ${path} ended before ${String(pattern)}`);
  }
}
