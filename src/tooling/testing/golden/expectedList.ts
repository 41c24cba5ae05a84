import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Comparison } from './GoldenKind.ts';
import type { Outcome } from './replayKind.ts';

/** The project's recordings. Tests and npm scripts run in the project's root. */
export const COPIES = join(process.cwd(), 'e2e/recordings/golden');

const FILE = join(COPIES, 'expected.txt');

/** Returns the keys that must be equal: `api/apply/create-and-own`, and `kubectl/auth#3` for a command. */
export function readExpected(): Set<string> {
  return new Set(readFileSync(FILE, 'utf8').split(/\r?\n/).filter(Boolean));
}

function byKey(kind: string, outcomes: readonly Outcome[]): ReadonlyMap<string, Comparison> {
  return new Map(
    outcomes.flatMap(({ name, result }): [string, Comparison][] => {
      const key = `${kind}/${name}`;
      return result.commands?.map((c, i) => [`${key}#${i}`, c]) ?? [[key, result]];
    }),
  );
}

/** Lists the equal cases and commands, and removes those that differ. */
export function acceptOutcomes(kind: string, outcomes: readonly Outcome[]): void {
  const listed = readExpected();
  for (const [key, result] of byKey(kind, outcomes)) {
    if (result.equal) listed.add(key);
    else listed.delete(key);
  }
  writeFileSync(FILE, `${[...listed].sort().join('\n')}\n`);
}

/**
 * Returns a line for each violation of the list: a listed key that differs or was not replayed, and
 * an equal one that is not listed. `outcomes` are those of all cases that begin with `prefix`.
 */
export function violations(
  kind: string,
  outcomes: readonly Outcome[],
  listed: ReadonlySet<string>,
  prefix = '',
): readonly string[] {
  const results = byKey(kind, outcomes);
  const missing = [...listed].filter((k) => k.startsWith(`${kind}/${prefix}`) && !results.has(k));
  const changed = [...results].filter(([key, result]) => result.equal !== listed.has(key));
  return [
    ...changed.map(([key, result]) =>
      result.equal ? `${key} agrees but is not listed` : `${key} differs at ${result.path}`,
    ),
    ...missing.map((key) => `${key} is listed but was not replayed`),
  ];
}
