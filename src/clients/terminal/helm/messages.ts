import { goQuote } from '../../../engine/go/goQuote.ts';

/** Writes a message with its details to standard error. */
export type Log = (
  level: 'INFO' | 'WARN' | 'ERROR',
  message: string,
  details?: Readonly<Record<string, string>>,
) => void;

/** Returns Helm's log. Models: Go's log/slog TextHandler */
export function logTo(err: (text: string) => void): Log {
  return (level, msg, details) => {
    const pairs = Object.entries({ level, msg, ...details }).map(
      ([key, text]) => `${key}=${/^[^\s="\p{C}]+$/u.test(text) ? text : goQuote(text)}`,
    );
    err(`${pairs.join(' ')}\n`);
  };
}

/** Runs `act`, and puts a text before the message of its error. */
export function prefixing<T>(prefix: string, act: () => T): T {
  try {
    return act();
  } catch (error) {
    throw prefixed(prefix, error);
  }
}

/** Returns an error whose message has a text before it. */
export function prefixed(prefix: string, cause: unknown): Error {
  return new Error(prefix + (cause as Error).message, { cause });
}
