import { KNOWN_ERRORS, recognizeError } from '../errors/catalog.ts';
import type { KnownError } from '../errors/KnownError.ts';

/** Fewer words of a message are a topic, such as "node affinity". */
const WORDS_MIN = 3;

/** The share of a message's words that a query must repeat, and the reverse. */
const SHARE_MIN = 0.5;

const wordsIn = (text: string): readonly string[] =>
  text
    .toLowerCase()
    .replaceAll("'", '')
    .match(/[a-z\d]+/g) ?? [];

/** Returns whether a query is most of a message, or contains it with any names in its gaps. */
function isRetyped(typed: readonly string[], { message }: KnownError): boolean {
  const own = wordsIn(message);
  const [fewer = 0, more = 0] = [own.length, typed.length].sort((a, b) => a - b);
  const text = ` ${typed.join(' ')} `;
  if (fewer < WORDS_MIN) return own.join() === typed.join();
  if (fewer < SHARE_MIN * more) return false;
  if (` ${own.join(' ')} `.includes(text)) return true;
  const pieces = message.split('…').map((piece) => wordsIn(piece).join(' '));
  return pieces.every((piece) => piece === '' || text.includes(` ${piece} `));
}

/** Returns the error that a query quotes: pasted whole, or retyped without its capitals and quotes. */
export function askedError(query: string): KnownError | undefined {
  // Chats and slides curl the quotes, and a terminal wraps the lines.
  const text = query.replace(/[“”]/g, '"').replace(/[‘’]/g, "'").replace(/\s+/g, ' ');
  const typed = wordsIn(text);
  const retyped = KNOWN_ERRORS.filter((known) => isRetyped(typed, known));
  const distance = ({ message }: KnownError) => Math.abs(wordsIn(message).length - typed.length);
  return recognizeError(text) ?? retyped.sort((a, b) => distance(a) - distance(b))[0];
}
