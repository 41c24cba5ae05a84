import type { PodRow } from '../../../protocol/rows.ts';
import { groupedBy } from '../kit/groupedBy.ts';
import { isSystem } from '../stores/isSystem.ts';
import { letterOf } from '../stores/workloads.ts';

type Member = Pick<PodRow, 'namespace' | 'workload'>;

/** The ways to write a workload on the map that tell it from the others. */
export interface WorkloadLabel {
  readonly name: string;
  /** Its name without the start and the end that most names in its namespace share. */
  readonly short: string;
  /** Its usual letter, or more if another workload has the same one. */
  readonly letters: string;
  /** The whole and short names of all workloads, including its own. */
  readonly names: readonly string[];
}

/** Labels by `workloadKey`. */
export type WorkloadLabels = ReadonlyMap<string, WorkloadLabel>;

export const workloadKey = ({ namespace, workload }: Member): string => `${namespace}/${workload}`;

/** Matches the places between words. These two endings are often written without a hyphen. */
const WORD_BREAK = /(?<=-)|(?=-)|(?=serv(?:ice|er)$)/;
/** With fewer names, a shared word is more likely their subject: `redis` and `redis-exporter`. */
const SHARED_BY_LEAST = 3;

/** Returns the longest of the parts that most names have, or ''. */
function sharedPart(names: readonly string[], partAt: (words: string[], at: number) => string[]) {
  const parts = names.flatMap((name) => {
    const words = name.split(WORD_BREAK);
    return words.slice(1).map((_, i) => partAt(words, i + 1).join(''));
  });
  let longest = '';
  for (const [part, { length }] of groupedBy(parts, String)) {
    const isShared = length >= SHARED_BY_LEAST && length > names.length / 2;
    if (isShared && part.length > longest.length) longest = part;
  }
  return longest;
}

/** Returns each name without what most of them share, if the rest is still a word. */
function withoutSharedParts(names: readonly string[]): string[] {
  const start = sharedPart(names, (words, at) => words.slice(0, at));
  const end = sharedPart(names, (words, at) => words.slice(at));
  return names.map((name) => {
    const from = name.startsWith(start) ? start.length : 0;
    const rest = name.slice(from, name.length - (name.endsWith(end) ? end.length : 0));
    return /^[a-z].*[^-]$/.test(rest) ? rest : name;
  });
}

/** Returns the initial with another character of the name, preferably the start of a word, or with a number. */
function freeLetters(short: string, taken: ReadonlySet<string>): string {
  const initial = short.charAt(0).toUpperCase();
  const rest = short.slice(1);
  const second = [/\d$|(?<=-)[a-uw-z]/g, /\w/g]
    .flatMap((pattern) => rest.match(pattern) ?? [])
    .find((character) => !taken.has(initial + character));
  let number = taken.size;
  while (taken.has(initial + number)) number++;
  return initial + (second ?? number);
}

/**
 * Labels the workloads of some Pods. Letters that a workload had `before` stay, except that a single
 * one gets a second when another workload shares it.
 */
export function labelWorkloads(pods: Iterable<Member>, before?: WorkloadLabels): WorkloadLabels {
  const members = new Map([...pods].map((pod) => [workloadKey(pod), pod]));
  if (before?.size === members.size && [...members.keys()].every((key) => before.has(key)))
    return before;
  const byNamespace = groupedBy([...members.values()], ({ namespace }) => namespace);
  const shortened = [...byNamespace].flatMap(([namespace, some]) =>
    withoutSharedParts(some.map(({ workload }) => workload)).map((short, i) => {
      return { namespace, workload: some[i]!.workload, short };
    }),
  );
  const byName = groupedBy(
    shortened.flatMap(({ workload, short }) => [...new Set([workload, short])]),
    String,
  );
  const names = [...byName.keys()];
  // The cluster's own Pods are gray, so they take no letter from the user's.
  const chipOf = (one: Member): string => `${isSystem(one.namespace)}${letterOf(one.workload)}`;
  const byChip = groupedBy(shortened, chipOf);
  const keptBy = (one: Member): string | undefined => {
    const letters = before?.get(workloadKey(one))?.letters;
    return letters === letterOf(one.workload) ? undefined : letters;
  };
  const taken = new Set(shortened.flatMap((one) => keptBy(one) ?? []));
  return new Map(
    shortened.map((one) => {
      const name = one.workload;
      const short = byName.get(one.short)!.length > 1 ? name : one.short;
      const isAlone = byChip.get(chipOf(one))!.length === 1;
      const letters = keptBy(one) ?? (isAlone ? letterOf(name) : freeLetters(short, taken));
      taken.add(letters);
      return [workloadKey(one), { name, short, letters, names }];
    }),
  );
}
