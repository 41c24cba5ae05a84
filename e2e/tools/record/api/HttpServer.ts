import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { request as send } from 'node:https';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ApiRequest, ApiResponse } from '../../../../src/engine/api/Request.ts';
import { parseYaml } from '../../../../src/engine/apiserver/body/yamlBody.ts';
import type { CaseServer } from '../../../../src/tooling/testing/golden/apiCase.ts';

const ANSWER_MS_MAX = 90_000;

/** A real API server with a self-signed certificate. */
export class HttpServer implements CaseServer {
  readonly #url: string;

  constructor(url: string) {
    this.#url = url;
  }

  async ask({ method, path, query = {}, headers, body }: ApiRequest): Promise<ApiResponse> {
    const pairs = Object.entries(query).flatMap(([k, all]) => [all].flat().map((v) => [k, v]));
    const search = pairs.length > 0 ? `?${new URLSearchParams(pairs).toString()}` : '';
    const bytes = Buffer.from(typeof body === 'string' ? body : '');
    const request = send(this.#url, {
      method,
      path: encodeURI(path).replaceAll('%25', '%') + search,
      headers: { ...headers, 'content-length': bytes.length },
      rejectUnauthorized: false,
      signal: AbortSignal.timeout(ANSWER_MS_MAX),
    });
    const [answer] = (await once(request.end(bytes), 'response')) as [IncomingMessage];
    const isWatch = 'watch' in query || path.includes('/watch/');
    return {
      code: answer.statusCode!,
      headers: answer.headersDistinct as Record<string, string[]>,
      ...parseBody(answer, await text(answer), isWatch),
    };
  }

  pause(seconds: number): Promise<void> {
    return sleep(seconds * 1000);
  }
}

function parseBody(
  answer: IncomingMessage,
  body: string,
  mayBeWatch: boolean,
): Pick<ApiResponse, 'body' | 'watch'> {
  const type = answer.headers['content-type'] ?? '';
  if (type.includes('yaml')) return { body: parseYaml(body).value };
  if (mayBeWatch && body.startsWith('{"type":')) {
    const lines = body.trimEnd().split('\n');
    return { watch: true, body: lines.map((line): unknown => JSON.parse(line)) };
  }
  return { body: body.startsWith('{') ? (JSON.parse(body) as unknown) : body };
}
