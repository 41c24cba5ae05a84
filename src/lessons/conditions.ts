import type { CheckResult } from './checks.ts';
import type { Check } from './Lesson.ts';

/** The results of a task's checks, in their order. One that was not evaluated is undefined. */
export type Results = readonly (CheckResult | undefined)[];

/** A check as the strip lists it. */
export interface Condition {
  readonly index: number;
  readonly check: Check;
  readonly result: CheckResult | undefined;
  /** Only its number and whether it is met may be shown. */
  readonly isMasked: boolean;
}

/** Returns whether the generated texts of a check name no more than a symptom. */
function isSymptom({ request, load, ready, jsonpath, cel, labels }: Check): boolean {
  return (request ?? load ?? ready) !== undefined && (jsonpath ?? cel ?? labels) === undefined;
}

/**
 * Returns the conditions to list. A `spoiler` is left out until all other checks pass. While causes
 * are hidden, a check without a label is masked unless it reads a symptom.
 */
export function listedConditions(
  checks: readonly Check[],
  results: Results,
  hidesCauses: boolean,
): readonly Condition[] {
  const all = checks.map((check, index) => {
    const isMasked = hidesCauses && !check.label && !isSymptom(check);
    return { index, check, result: results[index], isMasked };
  });
  const others = all.filter((c) => !c.check.spoiler);
  return others.every((c) => c.result?.passed) ? all : others;
}
