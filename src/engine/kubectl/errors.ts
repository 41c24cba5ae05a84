/** The API server's description of a failure. Models: meta/v1 Status */
export interface StatusBody {
  readonly kind?: string;
  readonly message?: string;
  readonly reason?: string;
  readonly code?: number;
  readonly details?: {
    readonly name?: string;
    readonly kind?: string;
    readonly group?: string;
    readonly causes?: readonly StatusCause[];
    readonly retryAfterSeconds?: number;
  };
}

/** One validation error of a rejected object. */
export interface StatusCause {
  readonly reason?: string;
  readonly message?: string;
  readonly field?: string;
}

/** An error from the API server. Its message may name kubectl's operation. */
export class StatusError extends Error {
  readonly status: StatusBody;

  constructor(status: StatusBody) {
    super(status.message ?? 'unknown');
    this.status = status;
  }
}

/** An error from kubectl itself. The message is printed after `error: `. */
export class KubectlError extends Error {}

/** A refused connection. The message is printed without `error: `. */
export class ConnectionError extends KubectlError {}

/** An unknown resource type. kubectl refreshes discovery and retries. */
export class UnknownTypeError extends KubectlError {}

/** Ends a command with an exit code; its message needs no further formatting. */
export class ExitError extends Error {
  readonly code: number;

  constructor(code: number, message = '') {
    super(message);
    this.code = code;
  }
}

/** Returns the refusal of a wrong command line, with the pointer to the verb's help. */
export function usageError(verb: string, message: string): KubectlError {
  return new KubectlError(`${message}\nSee 'kubectl ${verb} -h' for help and examples`);
}

/** Several failures of one command. */
export class AggregateFailure extends Error {
  readonly errors: readonly Error[];

  constructor(errors: readonly Error[]) {
    super(aggregated(errors));
    this.errors = errors;
  }
}

/** Go's quoting of a string, `%q`. */
export function quoted(s: string): string {
  return JSON.stringify(s);
}

/** Formats several messages as Go's aggregate prints them. */
function aggregated(errors: readonly Error[]): string {
  if (errors.length === 1) return errors[0]!.message;
  return `[${[...new Set(errors.map((e) => e.message))].join(', ')}]`;
}

/** Returns a single error, an aggregate of several, or undefined for none. */
export function oneOrMany(errors: readonly Error[]): Error | undefined {
  return errors.length < 2 ? errors[0] : new AggregateFailure(errors);
}

/** Returns whether an error is a Status with this reason. */
export function hasReason(e: unknown, reason: string): boolean {
  return e instanceof StatusError && e.status.reason === reason;
}

/**
 * Adds the operation and the source to a failed request's error.
 * Models: kubectl pkg/cmd/util AddSourceToErr
 */
export function withSource(doing: string, source: string, e: unknown): Error {
  const error = e instanceof Error ? e : new Error(String(e));
  if (source === '') return error;
  const message = `error when ${doing} ${quoted(source)}: ${error.message}`;
  return error instanceof StatusError
    ? new StatusError({ ...error.status, message })
    : new KubectlError(message);
}

/**
 * Returns the text that kubectl prints of a failure before it ends with exit code 1.
 * Models: kubectl pkg/cmd/util checkErr
 */
export function errorText(e: unknown): string {
  if (e instanceof AggregateFailure) {
    if (e.errors.length === 1) return errorText(e.errors[0]);
    return e.errors.map((x) => `${standardText(x) ?? x.message}\n`).join('');
  }
  if (hasReason(e, 'Invalid')) return shortened(invalidText((e as StatusError).status));
  const standard = standardText(e);
  if (standard !== undefined) return shortened(`${standard}\n`);
  const message = shortened(e instanceof Error ? e.message : String(e));
  const prefixed = /^error(?: in configuration)?: /i.test(message) ? message : `error: ${message}`;
  return prefixed.endsWith('\n') ? prefixed : `${prefixed}\n`;
}

/** Number of characters shown of a long value quoted in a message. */
const SHOWN = 200;

/** Truncates very long values in a text; real kubectl prints them whole. */
export function shortened(text: string): string {
  if (text.length < 5 * SHOWN) return text;
  return text.replace(/\S{1000,}/g, (value) => {
    const left = value.length - SHOWN;
    return `${value.slice(0, SHOWN)}… (${String(left).replace(/\B(?=(?:\d{3})+$)/g, ',')} more characters)`;
  });
}

function standardText(e: unknown): string | undefined {
  if (e instanceof ConnectionError) return e.message;
  if (!(e instanceof StatusError)) return undefined;
  const { reason = '' } = e.status;
  if (reason === 'Unauthorized') {
    return `error: You must be logged in to the server (${e.message})`;
  }
  return reason === ''
    ? `Error from server: ${e.message}`
    : `Error from server (${reason}): ${e.message}`;
}

function invalidText(status: StatusBody): string {
  const { details, message = '' } = status;
  const plain = `The request is invalid${message === '' ? '' : `: ${message}`}\n`;
  if (!details) return plain;
  const { kind = '', name = '', causes = [] } = details;
  const named = kind !== '' || name !== '';
  const head = named ? `The ${kind} ${quoted(name)} is invalid` : 'The request is invalid';
  if (causes.length === 0) return named ? `${head}\n` : plain;
  const lines = [...new Set(causes.map((c) => `${c.field ?? ''}: ${c.message ?? ''}`))];
  if (lines.length === 1) return `${head}: ${lines[0]!}\n`;
  return `${head}: \n${lines.map((l) => `* ${l}\n`).join('')}`;
}
