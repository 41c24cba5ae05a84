import type { OutgoingHttpHeaders, ServerResponse } from 'node:http';
import { gzip } from 'node:zlib';
import { stringify } from 'yaml';
import type { ApiResponse } from '../../../../engine/api/Request.ts';
import { failure } from '../../../../engine/apiserver/status.ts';
import { TIMED_OUT } from './BodyReader.ts';
import { encodeList, goJson } from './encodeJson.ts';

/** Models: apiserver handlers/responsewriters defaultGzipThresholdBytes */
const GZIP_BYTES_MIN = 128 << 10;

/** A client that reads nothing of a pending response for this long is disconnected, ms. */
export const STALLED_MS = 30_000;

type Parts = readonly (Buffer | string)[];

/** Replaces the code 0 of a request that no API server answered by a Status. */
export function withStatus(r: ApiResponse): ApiResponse {
  if (r.code !== 0) return r;
  return r.body === 'timeout'
    ? TIMED_OUT
    : failure(503, 'ServiceUnavailable', `no API server is ready: ${String(r.body)}`);
}

/** Returns a text as Node sends it in a header: its UTF-8 bytes, without control characters. */
export function headerValue(text: string): string {
  return Buffer.from(text.replace(/\p{Cc}/gu, ' ')).toString('latin1');
}

function encode({ body, headers }: ApiResponse): Parts {
  if (body === undefined) return [];
  if (typeof body === 'string' || Buffer.isBuffer(body)) return [body];
  if (headers?.['Content-Type'] === 'application/yaml') {
    return [
      stringify(JSON.parse(JSON.stringify(body)), {
        version: '1.1',
        sortMapEntries: true,
        indentSeq: false,
      }),
    ];
  }
  const list = body as {
    readonly items: readonly object[];
    readonly metadata?: { readonly name?: string };
  };
  return Array.isArray(list.items) && !list.metadata?.name
    ? encodeList(list)
    : [`${goJson(body)}\n`];
}

function send(
  response: ServerResponse,
  code: number,
  headers: OutgoingHttpHeaders,
  parts: Parts,
): void {
  response.writeHead(code, headers);
  for (let i = 0; i < parts.length - 1; i++) response.write(parts[i]);
  response.end(parts.at(-1));
}

/** Sends a complete response, compressed when it is large and the client accepts gzip. */
export function respond(response: ServerResponse, given: ApiResponse): void {
  if (response.destroyed) return;
  const r = withStatus(given);
  const parts = encode(r);
  const length = parts.reduce((sum, part) => sum + Buffer.byteLength(part), 0);
  const headers: OutgoingHttpHeaders = {
    'Cache-Control': 'no-cache, private',
    'Content-Type': typeof r.body === 'string' ? 'text/plain; charset=utf-8' : 'application/json',
  };
  for (const name in r.headers) headers[name] = [r.headers[name]!].flat().map(headerValue);
  const { 'if-none-match': known, 'accept-encoding': encodings } = response.req.headers;
  if (known !== undefined && known === r.headers?.['ETag']) return send(response, 304, headers, []);
  headers['Content-Length'] = length;
  if (length < GZIP_BYTES_MIN) return send(response, r.code, headers, parts);
  response.setTimeout(STALLED_MS);
  if (!encodings?.includes('gzip')) return send(response, r.code, headers, parts);
  gzip(
    Buffer.concat(parts.map((p) => (typeof p === 'string' ? Buffer.from(p) : p))),
    { level: 1 },
    (error, bytes) => {
      if (error) return send(response, r.code, headers, parts);
      send(
        response,
        r.code,
        { ...headers, 'Content-Encoding': 'gzip', 'Content-Length': bytes.length },
        [bytes],
      );
    },
  );
}
