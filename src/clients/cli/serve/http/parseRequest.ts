import type { IncomingMessage } from 'node:http';
import { parse } from 'node:querystring';
import type { ApiRequest, ApiResponse, UserInfo } from '../../../../engine/api/Request.ts';
import { failure } from '../../../../engine/apiserver/status.ts';

/** The engine caches and traces tens of thousands of paths, so their length is limited. */
const PATH_MAX = 2048;

const PROXIED = /^\/api\/v1\/namespaces\/[^/]+\/(?:pods|services)\/[^/]+\/proxy\b/;

/** Credentials and the headers of one connection, which a proxy does not pass on to a Pod. */
const NOT_PASSED =
  /^(?:(?:proxy-)?authorization|connection|keep-alive|te|trailer|transfer-encoding|upgrade)$/;

/** Returns the request for the engine, without its body and its credentials. */
export function parseRequest(request: IncomingMessage, user: UserInfo): ApiRequest | ApiResponse {
  const { url = '/', method = 'GET' } = request;
  const headers: Record<string, string> = {};
  const isProxied = PROXIED.test(url);
  for (const name in request.headers) {
    if (name === 'accept' || name === 'content-type' || name === 'user-agent')
      headers[name] = request.headers[name]!;
    else if (name.startsWith('impersonate-'))
      headers[name] = request.headersDistinct[name]!.join('\n');
    else if (isProxied && !NOT_PASSED.test(name)) headers[name] = String(request.headers[name]);
  }
  const mark = url.indexOf('?');
  if ((mark < 0 ? url.length : mark) > PATH_MAX)
    return failure(414, 'BadRequest', `the path is longer than ${PATH_MAX} bytes`);
  if (mark < 0) return { method, path: url, headers, user };
  const query = { ...parse(url.slice(mark + 1), '&', '=', { maxKeys: 0 }) } as Record<
    string,
    string | string[]
  >;
  // A slice would keep the whole URL in memory.
  const path = Buffer.from(url, 'latin1').toString('latin1', 0, mark);
  return { method, path, query, headers, user };
}
