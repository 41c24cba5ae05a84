import { lineChanges } from '../../../../engine/shell/text/lineChanges.ts';
import { equalJson, isMap } from '../../../../engine/go/json/jsonValue.ts';

/** A value as it was converted, as the user has it now, and as it is converted now. */
export type Versions<T = unknown> = readonly [before: T, edited: T, now: T];

/** Is called for each field that the user has edited, with whether the edit could be kept. */
export type Report = (path: readonly string[], isKept: boolean) => void;

/** Comparing takes the square of this. */
const WORDS_MAX = 2000;

/** Merges two changes to one text, such as the host and the password of a URL, unless they touch. */
function mergeText(versions: Versions<string>): string | undefined {
  const [before = [], ...changed] = versions.map((text) => text.match(/[\w.-]+|[^]/gu) ?? []);
  if ([before, ...changed].some((words) => words.length > WORDS_MAX)) return undefined;
  const changes = changed
    .flatMap((words) =>
      lineChanges(before, words).map(({ a1, a2, b1, b2 }) => ({
        from: a1,
        to: a2,
        text: words.slice(b1, b2).join(''),
      })),
    )
    .sort((one, other) => one.from - other.from);
  let result = '';
  let end = 0;
  for (const [index, change] of changes.entries()) {
    if (equalJson(change, changes[index - 1])) continue;
    if (index > 0 && change.from <= end) return undefined;
    result += before.slice(end, change.from).join('') + change.text;
    end = change.to;
  }
  return result + before.slice(end).join('');
}

/** The fields that identify an item of a list. Mounts share names, and a single port has none. */
const IDENTITIES = ['mountPath', 'containerPort', 'port', 'name'];

/** Returns the lists as maps, if one field identifies the items of all three. */
function keyed(lists: readonly unknown[][]): readonly Map<string, unknown>[] | undefined {
  for (const field of IDENTITIES) {
    const maps = lists.map(
      (list) =>
        new Map(
          list.flatMap((item): [string, unknown][] =>
            isMap(item) && field in item ? [[String(item[field]), item]] : [],
          ),
        ),
    );
    if (maps.every((map, index) => map.size === lists[index]!.length)) return maps;
  }
  return undefined;
}

function mergeEntries(
  [before, edited, now]: readonly Map<string, unknown>[],
  path: readonly string[],
  report: Report,
): readonly [string, unknown][] {
  return [...new Set([...edited!.keys(), ...now!.keys()])].flatMap((key): [string, unknown][] => {
    const versions = [before!.get(key), edited!.get(key), now!.get(key)] as const;
    const value = mergeValue(versions, [...path, key], report);
    return value === undefined ? [] : [[key, value]];
  });
}

/**
 * Returns a newly converted value with the user's edits. Where both have changed the same field,
 * the new value wins: it is the user's later decision.
 */
export function mergeValue(versions: Versions, path: readonly string[], report: Report): unknown {
  const [before, edited, now] = versions;
  if (equalJson(before, edited) || equalJson(edited, now)) return now;
  if (isMap(edited) && isMap(now) && isMap(before ?? {})) {
    const maps = versions.map((map) => new Map(Object.entries(map ?? {})));
    return Object.fromEntries(mergeEntries(maps, path, report));
  }
  const lists = versions.map((list) => list ?? []);
  const maps = lists.every((list) => Array.isArray(list)) ? keyed(lists) : undefined;
  if (maps) {
    const items = mergeEntries(maps, path, report).map(([, item]) => item);
    return items.length > 0 ? items : undefined;
  }
  if (equalJson(before, now)) {
    report(path, true);
    return edited;
  }
  // The tag of one image says nothing about another.
  const areTexts = path.at(-1) !== 'image' && versions.every((text) => typeof text === 'string');
  const text = areTexts ? mergeText(versions as Versions<string>) : undefined;
  report(path, text !== undefined);
  return text ?? now;
}
