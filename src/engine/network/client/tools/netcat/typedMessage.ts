import type { HttpRequestLine } from '../../../sockets/PodServers.ts';
import { parseHeaders } from '../../parseFetch.ts';

/** Typed text, as it travels on a connection. */
export interface Message {
  readonly line: HttpRequestLine;
  readonly isHttp: boolean;
  /** The server closes the connection after its response. */
  readonly endsConnection: boolean;
}

/**
 * Parses a typed HTTP request; other text is the body of a request marked `raw`.
 * Returns undefined while the head of a request is not complete and more input can follow.
 */
export function typedMessage(text: string, hasEnded: boolean): Message | undefined {
  const [head = '', body] = text.split(/\r?\n\r?\n(.*)/s);
  const [, method, path, version] = /^([A-Z]+) (\/\S*)(?: HTTP\/(1\.[01]))?/.exec(head) ?? [];
  const isComplete = body !== undefined || version === undefined;
  if (method && !isComplete && !hasEnded) return undefined;
  if (!method || !path || !isComplete) {
    const line = { path: '/', headers: { Protocol: 'raw' }, body: text };
    return { line, isHttp: false, endsConnection: false };
  }
  const headers = parseHeaders(head.split('\n').slice(1));
  const endsConnection = version !== '1.1' || headers['Connection']?.toLowerCase() === 'close';
  return { line: { method, path, headers, body: body ?? '' }, isHttp: true, endsConnection };
}
