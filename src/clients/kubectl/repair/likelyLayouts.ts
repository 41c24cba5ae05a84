import type { Field } from '../../../engine/api/fields/Field.ts';
import type { Kind } from '../../../engine/api/Kind.ts';
import { ANY_OBJECT, hasOtherFields, intendedKind } from './intendedKind.ts';
import type { Block, Layout, Style } from './Layout.ts';
import { COSTS, mixed, shiftOf } from './Layout.ts';
import { closingCost, LinePlacer } from './LinePlacer.ts';
import type { Entry } from './readEntries.ts';
import type { Trials } from './Reading.ts';
import { similarNames } from './similarNames.ts';

/** The most layouts that are carried from one line to the next, and how much more than the best they may cost. */
const KEPT_MAX = 24;
const BEHIND_MAX = 3;

/** No slip is assumed in a line that fits and is more lines away from any error. */
const REACH = 20;

/** Returns the entries that may have a key, with its value. */
export function entriesWith(entries: readonly Entry[], name: string) {
  return entries.flatMap((entry) => {
    const { key = '', value, hasDash } = entry.readings.at(-1)!;
    const isNamed = similarNames(key, [name]).length > 0;
    return isNamed ? [{ ...entry, hasDash, value: value.replace(/["']/g, '') }] : [];
  });
}

function rootField(entries: readonly Entry[], customKinds: readonly Kind[]): Field {
  const [typed = '', apiVersion = ''] = ['kind', 'apiVersion'].map((name) => {
    const found = entriesWith(entries, name);
    // Further down, the same keys refer to other objects.
    return (
      found.find(({ at }) => at <= entries[1]!.at) ??
      found.find(({ indent }) => indent === 0) ??
      found[0]
    )?.value;
  });
  const kind = intendedKind(typed, apiVersion, customKinds);
  const fields = kind && !hasOtherFields(kind, apiVersion) ? kind.fields : ANY_OBJECT;
  return { type: 'struct', struct: () => fields };
}

/** Returns whether the fields of a document's kind are known. */
export function hasKnownFields(entries: readonly Entry[], customKinds: readonly Kind[]): boolean {
  return entries.length > 1 && rootField(entries, customKinds).struct!() !== ANY_OBJECT;
}

function styleOf(entries: readonly Entry[]): Style {
  const steps = entries.slice(1).flatMap(({ indent, readings }, i) => {
    const { value, column } = entries[i]!.readings[0]!;
    return value === '' ? [{ step: indent - column, isList: readings[0]!.hasDash }] : [];
  });
  const count = (step: number, isList: boolean): number =>
    steps.filter((one) => one.step === step && one.isList === isList).length;
  const step = count(4, false) > count(2, false) + 1 ? 4 : 2;
  return { step, listStep: count(0, true) > count(step, true) ? 0 : step };
}

/** Keeps the cheapest of the layouts that have the same `key`. */
function cheapest(layouts: readonly Layout[], key: (layout: Layout) => number): readonly Layout[] {
  const kept = new Map<number, Layout>();
  const most = layouts.reduce((least, { cost }) => Math.min(least, cost), Infinity) + BEHIND_MAX;
  for (const layout of layouts.filter(({ cost }) => cost <= most).sort((a, b) => a.cost - b.cost))
    if (kept.size < KEPT_MAX && !kept.has(key(layout))) kept.set(key(layout), layout);
  return [...kept.values()];
}

function stateOf({ meaning, block, last }: Layout): number {
  let state = mixed(meaning, shiftOf(last));
  for (let one: Block | undefined = block; one; one = one.outer)
    state = mixed(mixed(state, one.column), one.target);
  return state;
}

function ended(layout: Layout): Layout {
  let cost = layout.cost + (layout.opened ? COSTS.emptyValue : 0);
  for (let one: Block | undefined = layout.block; one; one = one.outer) cost += closingCost(one);
  return { ...layout, cost };
}

function depthOf(block: Block | undefined): number {
  return block ? 1 + depthOf(block.outer) : 0;
}

/** Returns the layouts after one more entry. */
function extended(
  trials: Trials,
  layouts: readonly Layout[],
  entry: Entry,
  { style, isFar }: { readonly style: Style; readonly isFar: boolean },
) {
  // Trying a line in one open block takes about as long as parsing a character.
  const placed = (above: Layout, most: number) =>
    trials.affords(entry.readings.length * depthOf(above.block))
      ? entry.readings.flatMap((reading) =>
          new LinePlacer(above, entry, reading, style).place(most),
        )
      : [];
  const asWritten = (above: Layout) => placed(above, above.cost + COSTS.unevenStep);
  const best = layouts[0]!;
  if (isFar && asWritten(best).length > 0) return layouts.flatMap(asWritten);
  const next = [{ ...best, cost: best.cost + COSTS.unreadable }];
  for (const above of layouts) {
    const least = next.reduce((sum, { cost }) => Math.min(sum, cost), Infinity);
    next.push(...placed(above, least + BEHIND_MAX));
  }
  return next;
}

/**
 * Returns the likeliest ways to fit the entries of a document into the fields of its kind, the
 * cheapest first. All lines are weighed together, so one slip does not hide another.
 */
export function likelyLayouts(
  trials: Trials,
  entries: readonly Entry[],
  errorLines: readonly number[],
): readonly Layout[] {
  if (entries.length < 2) return [];
  const [field, style] = [rootField(entries, trials.customKinds), styleOf(entries)];
  const root = { field, isList: false, owner: '', keys: [], size: 0, outer: undefined };
  // A whole document may be indented.
  let layouts: readonly Layout[] = [...new Set([0, entries[0]!.indent])].map((column) => ({
    cost: column > 0 ? COSTS.unevenStep : 0,
    meaning: 0,
    block: { ...root, column, target: column },
    opened: undefined,
    last: undefined,
  }));
  for (const entry of entries) {
    const isFar = errorLines.every((at) => Math.abs(at - entry.at) > REACH);
    layouts = cheapest(extended(trials, layouts, entry, { style, isFar }), stateOf);
    if (trials.isExhausted) return [];
  }
  return cheapest(layouts.map(ended), ({ meaning }) => meaning);
}
