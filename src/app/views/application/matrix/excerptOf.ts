import { fieldPlace } from '../../../../clients/kubectl/apply/fieldPlace.ts';
import type { FieldPath } from '../../../../protocol/problems.ts';
import type { ReachGate } from '../../../../protocol/reach.ts';

export interface ExcerptLine {
  readonly number: number;
  readonly text: string;
  readonly lit: boolean;
}

/** Longer gaps between the shown fields are left out. */
const GAP_MAX = 2;

/** Returns the deciding lines of a policy in a manifest; undefined if the text lacks one of its rules. */
export function excerptOf(
  text: string,
  { policy, lit, shown }: NonNullable<ReachGate['lines']>,
  namespace: string,
): readonly ExcerptLine[] | undefined {
  const linesOf = (path: FieldPath): readonly number[] => {
    const place = fieldPlace(text, policy, path, namespace);
    if (!place?.exact) return [];
    return Array.from({ length: place.endLine - place.line + 1 }, (_, i) => place.line + i);
  };
  if (shown.some((path) => linesOf(path).length === 0)) return undefined;
  const marked = new Set(lit.flatMap(linesOf));
  const heads = shown.flatMap((rule) => linesOf(rule.slice(0, -1)).slice(0, 1));
  const wanted = [...new Set([...marked, ...heads, ...shown.flatMap(linesOf)])].sort(
    (a, b) => a - b,
  );
  if (wanted.length === 0) return undefined;
  const numbers = wanted.flatMap((number, i) => {
    const distance = (wanted[i + 1] ?? Infinity) - number;
    return Array.from({ length: distance > GAP_MAX + 1 ? 1 : distance }, (_, k) => number + k);
  });
  const all = text.split(/\r?\n/);
  const texts = numbers.map((number) => all[number - 1]!);
  const indent = Math.min(...texts.map((line) => line.search(/\S/)).filter((at) => at >= 0));
  return numbers.map((number, i) => ({
    number,
    text: texts[i]!.slice(indent),
    lit: marked.has(number),
  }));
}
