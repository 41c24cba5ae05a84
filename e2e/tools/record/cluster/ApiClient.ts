import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { request as send } from 'node:https';
import { createInterface } from 'node:readline';
import { json } from 'node:stream/consumers';
import type { KubeRequest, KubeWatchEvent } from '../../../../src/engine/kubectl/KubeRequest.ts';

/** A client of a real API server with a self-signed certificate. */
export class ApiClient {
  readonly #url: string;
  readonly #token: string;

  constructor(url: string, token: string) {
    this.#url = url;
    this.#token = token;
  }

  async #open({ method, path, headers, body }: KubeRequest): Promise<IncomingMessage> {
    const text = JSON.stringify(body) ?? '';
    // Node.js adds no length to a DELETE, and the server then ignores its options.
    const length = { 'content-length': Buffer.byteLength(text) };
    const request = send(this.#url + path, {
      method,
      headers: { ...headers, ...length, authorization: `Bearer ${this.#token}` },
      rejectUnauthorized: false,
    });
    const [answer] = (await once(request.end(text), 'response')) as [IncomingMessage];
    if (answer.statusCode! < 300) return answer;
    throw new Error(((await json(answer)) as { message: string }).message);
  }

  /** Returns the body of the response. Throws the message of a refusal. */
  async request<T>(request: KubeRequest): Promise<T> {
    return (await json(await this.#open(request))) as T;
  }

  get<T>(path: string): Promise<T> {
    return this.request({ method: 'GET', path });
  }

  async patch(path: string, body: unknown): Promise<void> {
    const headers = { 'content-type': 'application/strategic-merge-patch+json' };
    await this.request({ method: 'PATCH', path, headers, body });
  }

  /** Opens a watch, which begins with the objects that exist and lasts as long as the process. */
  async watch(path: string, onEvent: (event: KubeWatchEvent) => void): Promise<void> {
    const input = await this.#open({ method: 'GET', path: `${path}?watch=1&timeoutSeconds=86400` });
    createInterface({ input }).on('line', (line) => onEvent(JSON.parse(line) as KubeWatchEvent));
  }
}
