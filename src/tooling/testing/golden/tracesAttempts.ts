import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { SECOND } from '../../../engine/sim/time.ts';
import { COPIES } from './expectedList.ts';
import type { Comparison } from './GoldenKind.ts';
import type { Found } from './tracesCompare.ts';

interface Attempt {
  readonly seed: number;
  readonly offsetUs: number;
}

/** Replays a scenario, and returns its first difference from the recording. */
export type Replay = (attempt: Attempt) => Promise<Found | undefined>;

/**
 * A replay makes its own random choices, so it has several attempts. The last three begin within
 * a second, because a real kubelet checks its containers at any phase of it.
 */
const ATTEMPTS: readonly Attempt[] = [
  ...Array.from({ length: 24 }, (_, i) => ({ seed: i + 1, offsetUs: 0 })),
  ...[0.25, 0.5, 0.75].map((part) => ({ seed: 1, offsetUs: part * SECOND })),
];

const FILE = join(COPIES, 'attempts.json');

/** For each scenario, a character for each attempt: `+` if it matched, and `-` if not. */
const stored = JSON.parse(readFileSync(FILE, 'utf8')) as Record<string, string>;

/** This many matches spare a scenario its other attempts. Each miss asks for as many more. */
const SAMPLE = 2;

const matchedIn = (marks: string): readonly Attempt[] =>
  ATTEMPTS.filter((_, i) => marks[i] === '+');

/**
 * Returns the attempts, first those that matched before. Each scenario begins at another of them,
 * so that a fault which affects only some seeds meets one of those.
 */
function attemptsFor(name: string, marks: string): readonly Attempt[] {
  const matched = matchedIn(marks);
  // A known miss only has to show its difference.
  if (matched.length === 0) return marks ? ATTEMPTS.slice(0, 1) : ATTEMPTS;
  const start = createHash('sha256').update(name).digest()[1]! % matched.length;
  return [...new Set([...matched.slice(start), ...matched, ...ATTEMPTS])];
}

/**
 * Requires half as many attempts to match as in `marks`, and at least one. It does not matter which,
 * because any change to the engine's random choices gives each seed another course.
 */
export async function compareAttempts(
  name: string,
  replay: Replay,
  marks = stored[name] ?? '',
): Promise<Comparison> {
  const before = matchedIn(marks).length;
  const needed = Math.max(1, Math.floor(before / 2));
  const misses: Found[] = [];
  let matches = 0;
  for (const attempt of attemptsFor(name, marks)) {
    const found = await replay(attempt);
    if (found) misses.push(found);
    else if (++matches >= Math.min(needed, SAMPLE * (1 + misses.length))) return { equal: true };
  }
  const first = misses[0]!;
  if (before === 0) return first;
  return { ...first, path: `${first.path} (matches: ${matches}, down from ${before})` };
}

/** Runs every attempt, and stores which ones match. */
export async function storeMatches(name: string, replay: Replay): Promise<void> {
  let marks = '';
  for (const attempt of ATTEMPTS) marks += (await replay(attempt)) ? '-' : '+';
  stored[name] = marks;
  writeFileSync(FILE, `${JSON.stringify(stored, null, 2)}\n`);
}

/** Returns the totals of the stored attempts. */
export function summarizeMatches(): string {
  const all = Object.values(stored);
  const first = all.filter((marks) => marks.startsWith('+')).length;
  const matches = all.flatMap(matchedIn).length;
  return `at the last --accept: ${first} at the first attempt, ${matches} of ${all.length * ATTEMPTS.length} attempts`;
}
