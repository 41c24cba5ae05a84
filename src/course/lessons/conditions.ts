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

/**
 * Returns whether a condition says what it has found. Before the learner has tried anything, that would
 * only repeat the goal. A later condition does not repeat what has become of an object either.
 */
export function saysFinding(
  { index, check, result, isMasked }: Condition,
  listed: readonly Condition[],
  hasTried: boolean,
): boolean {
  const finding = result?.finding;
  if (!finding || isMasked) return false;
  const isSame = (other: Condition): boolean =>
    !other.isMasked && JSON.stringify(other.result?.finding) === JSON.stringify(finding);
  if (!result.isOwn && finding.values?.['name'] && listed.find(isSame)?.index !== index)
    return false;
  // A load is the gauge of an incident, and a response is to something that was tried.
  const isNews =
    check.load !== undefined ||
    (check.response !== undefined && !result.isOwn && finding.code !== 'unsent');
  return hasTried || isNews || finding.code === 'unread';
}
