import type { DescriptionKey } from './imageDescription.ts';
import { descriptionWords, keyAndValue, parseDescription } from './imageDescription.ts';

/** The most characters that the description of an image may have. */
export const DESCRIPTION_MAX = 2000;

const DURATION = 'a duration of up to 1h, such as 200ms or 20s';
const AGE = 'a duration such as 20s, 5m or 1h, or "never"';

const EXPECTED: Readonly<Record<DescriptionKey, string>> = {
  start: DURATION,
  delay: DURATION,
  cpu: DURATION,
  threads: 'a number from 1 to 1024',
  fail: AGE,
  after: AGE,
  exit: 'an exit code from 0 to 255',
  memory: 'a size of up to 1024Gi, such as 200Mi',
  grow: 'a size per second, minute or hour, such as 5Mi/s or 10Mi/m',
  stop: '"drain", "exit" or "ignore"',
  tag: '"missing" or "exists"',
  pull: '"node"',
  listen: 'ports from 1 to 65535, such as 80,443, or "none"',
  calls: 'hosts such as db:5432,http://api/items, or "none"',
  needs: 'names of environment variables, such as DB_URL,DB_USER',
  probes: '"run"',
};

/** Returns the names of all words, other than paths. */
export function descriptionKeys(): readonly string[] {
  return Object.keys(EXPECTED);
}

function expectation(key: string): string {
  if (Object.hasOwn(EXPECTED, key)) return `${key} must be ${EXPECTED[key as DescriptionKey]}`;
  return key.startsWith('/')
    ? 'write a path and a status from 200 to 599, such as /healthz=503, /api/*=200:"some text" or /config=settings'
    : `the options are ${descriptionKeys().join(', ')} and /PATH`;
}

/** Returns what is wrong with the description of an image, or undefined. */
export function descriptionError(text: string): string | undefined {
  if (text.length > DESCRIPTION_MAX)
    return `a description can have at most ${DESCRIPTION_MAX} characters`;
  const parsed = parseDescription(text);
  if (!('invalid' in parsed)) return undefined;
  const word = JSON.stringify(parsed.invalid.slice(0, 80));
  return `invalid option ${word}: ${expectation(keyAndValue(parsed.invalid)[0])}`;
}

/** Returns the words of a description by name. Of two with the same name, the later one stays. */
export function wordsByKey(text: string): Map<string, string> {
  return new Map(descriptionWords(text).map((word) => [keyAndValue(word)[0], word]));
}

/** Returns the text of a response as it is written after the status. */
export function responseText(text: string): string {
  return /[\s"]|[,;]$/.test(text) ? JSON.stringify(text) : text;
}

/** Returns the terminal's command that gives an image a description. */
export function describeCommand(image: string, description: string): string {
  const words = descriptionWords(description).map((word) =>
    /^[\w=:,./%@+-]+$/.test(word) ? word : `'${word.replaceAll("'", String.raw`'\''`)}'`,
  );
  return `image set ${image} ${words.join(' ')}`;
}
