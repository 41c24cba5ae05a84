import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { MS, SECOND } from '../../../engine/sim/time.ts';
import { sweep } from '../sweep.ts';
import { COPIES, readExpected } from './expectedList.ts';

interface Attempt {
  readonly seed: number;
  readonly offsetUs: number;
  /** The longest delay of a watch of the controller manager. */
  readonly lateUs?: number;
}

/**
 * A replay makes its own random choices, so at least one of these attempts must match. Three
 * begin within a second, because a real kubelet checks its containers at any phase of it. The last
 * three take the other side of a race: a real controller may get the response to its write before the
 * watch event, and then works on an outdated object. Ours always gets the event first.
 */
const ATTEMPTS: readonly Attempt[] = [
  ...Array.from({ length: 24 }, (_, i) => ({ seed: i + 1, offsetUs: 0 })),
  ...[0.25, 0.5, 0.75].map((part) => ({ seed: 1, offsetUs: part * SECOND })),
  ...[1, 2, 3].map((seed) => ({ seed, offsetUs: 0, lateUs: 3 * MS })),
];

const FILE = join(COPIES, 'attempts.json');

/** The attempt that last matched each trace, unless it was the first. */
const matches = JSON.parse(readFileSync(FILE, 'utf8')) as Record<string, Attempt>;

/** Returns the attempts for a trace, beginning with the one that matched before. */
export function attemptsFor(name: string): readonly Attempt[] {
  const first = matches[name] ?? ATTEMPTS[0]!;
  const all = [first, ...ATTEMPTS.filter((attempt) => !isDeepStrictEqual(attempt, first))];
  return readExpected().has(`traces/${name}`) ? all : sweep(all, [first]);
}

export function noteMatch(name: string, attempt: Attempt): void {
  if (isDeepStrictEqual(attempt, ATTEMPTS[0])) delete matches[name];
  else matches[name] = attempt;
}

export function storeMatches(): void {
  writeFileSync(FILE, `${JSON.stringify(matches, null, 2)}\n`);
}
