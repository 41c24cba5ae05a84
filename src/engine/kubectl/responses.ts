import { isUnverified } from '../api/certificates/goVerify.ts';
import type { StatusBody } from './errors.ts';
import { ConnectionError, StatusError } from './errors.ts';
import type { KubeResponse } from './KubeRequest.ts';

/** The shared address of all API servers. */
const SERVER = '10.0.0.10:6443';

/** The reason and message for a response that is no Status. Without a message its text is shown. */
const GENERIC_FAILURES = new Map<number, readonly [reason: string, message?: string]>([
  [400, ['BadRequest', 'the server rejected our request for an unknown reason']],
  [401, ['Unauthorized', 'the server has asked for the client to provide credentials']],
  [403, ['Forbidden']],
  [404, ['NotFound', 'the server could not find the requested resource']],
  [405, ['MethodNotAllowed', 'the server does not allow this method on the requested resource']],
  [409, ['Conflict', 'the server reported a conflict']],
  [503, ['ServiceUnavailable', 'the server is currently unable to handle the request']],
]);

function unexpectedFailure(code: number, text: string): readonly [string, string] {
  if (code < 500)
    return [
      '',
      `the server responded with the status code ${code} but did not return more information`,
    ];
  const error = `an error on the server (${JSON.stringify(text)})`;
  return ['InternalError', `${error} has prevented the request from succeeding`];
}

/** Converts a failed response into an error. Models: client-go rest transformResponse */
export function failureOf(answer: KubeResponse): Error {
  if (answer.code === 0) {
    if (isUnverified(answer.body))
      return new ConnectionError(`Unable to connect to the server: ${answer.body}`);
    return new ConnectionError(
      `The connection to the server ${SERVER} was refused - did you specify the right host or port?`,
    );
  }
  const status = answer.body as StatusBody | null;
  if (typeof status === 'object' && status?.kind === 'Status') return new StatusError(status);
  const text = String(answer.body).trim();
  const [reason, message = text] =
    GENERIC_FAILURES.get(answer.code) ?? unexpectedFailure(answer.code, text);
  return new StatusError({ kind: 'Status', code: answer.code, reason, message });
}

/** Texts of `Warning: 299 - "text"` headers. */
export function warningsOf(answer: KubeResponse): readonly string[] {
  const header = Object.entries(answer.headers ?? {}).find(([k]) => k.toLowerCase() === 'warning');
  if (!header) return [];
  const values = typeof header[1] === 'string' ? [header[1]] : header[1];
  return values.flatMap((v) =>
    [...v.matchAll(/299 \S+ "((?:[^"\\]|\\.)*)"/g)].map((m) => m[1]!.replace(/\\(.)/g, '$1')),
  );
}
