import type { Member, WorkloadLabel, WorkloadLabels } from '../graph/WorkloadLabel.ts';
import { workloadKey } from '../graph/WorkloadLabel.ts';
import { groupedBy } from '../../../engine/sim/groupedBy.ts';
import { isSystem } from './isSystem.ts';
import { letterOf } from './workloads.ts';

/** Matches the places between words. These two endings are often written without a hyphen. */
const WORD_BREAK = /(?<=-)|(?=-)|(?=serv(?:ice|er)$)/;
/** With fewer names, a shared word is more likely their subject: `redis` and `redis-exporter`. */
const SHARED_BY_LEAST = 3;

/** Returns the longest start or end that most names have, or ''. */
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

/** Labels workloads so that they differ from one another. */
function labelTogether(members: readonly Member[], before: WorkloadLabels | undefined) {
  const byNamespace = groupedBy(members, ({ namespace }) => namespace);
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
  const byLetter = groupedBy(shortened, ({ workload }) => letterOf(workload));
  const keptBy = (one: Member): string | undefined => {
    const letters = before?.get(workloadKey(one))?.letters;
    return letters === letterOf(one.workload) ? undefined : letters;
  };
  const taken = new Set(shortened.flatMap((one) => keptBy(one) ?? []));
  return shortened.map((one): [string, WorkloadLabel] => {
    const name = one.workload;
    const short = byName.get(one.short)!.length > 1 ? name : one.short;
    const isAlone = byLetter.get(letterOf(name))!.length === 1;
    const letters = isAlone ? letterOf(name) : (keptBy(one) ?? freeLetters(short, taken));
    taken.add(letters);
    return [workloadKey(one), { name, short, letters, names }];
  });
}

/**
 * Labels the workloads of some Pods. A workload keeps the letters that it had `before` for as long
 * as it shares its usual one.
 */
export function labelWorkloads(pods: Iterable<Member>, before?: WorkloadLabels): WorkloadLabels {
  const members = new Map([...pods].map((pod) => [workloadKey(pod), pod]));
  if (before?.size === members.size && [...members.keys()].every((key) => before.has(key)))
    return before;
  // The cluster's own Pods are gray, so they take no letters from the user's.
  const groups = groupedBy([...members.values()], ({ namespace }) => isSystem(namespace));
  return new Map([...groups.values()].flatMap((group) => labelTogether(group, before)));
}
