import type { RulesText } from '../../../engine/network/kernel/rulesText.ts';
import type { RulesChange } from '../../../protocol/networkAnswers.ts';

/** Maximum number of lines returned. */
const LINES_MAX = 40;

const NONE: RulesChange = { removed: [], added: [], removedCount: 0, addedCount: 0 };

/** Caches each comparison, keyed by the newer rules. */
const known = new WeakMap<
  object,
  { readonly old: object | null; readonly nodeIP: string; readonly is: RulesChange }
>();

/** Counts the occurrences of each line in the rules, as their tool prints them. */
function linesOf(tables: readonly RulesText[]): Map<string, number> {
  const lines = new Map<string, number>();
  const text = tables.map((t) => t.text);
  for (const line of text.join('\n').split('\n')) {
    const l = line.trim();
    if (/\w/.test(l)) lines.set(l, (lines.get(l) ?? 0) + 1);
  }
  return lines;
}

function without(all: Map<string, number>, others: Map<string, number>): readonly string[] {
  return [...all].flatMap(([line, n]) =>
    Array<string>(Math.max(0, n - (others.get(line) ?? 0))).fill(line),
  );
}

/** Returns the lines added and removed between two sets of rules, or of maps. Nodes share maps, whose text depends on `nodeIP`. */
export function rulesChange<T extends object>(
  old: T | null,
  now: T | null,
  textOf: (rules: T) => readonly RulesText[],
  nodeIP = '',
): RulesChange {
  if (!now || old === now) return NONE;
  const before = known.get(now);
  if (before?.old === old && before.nodeIP === nodeIP) return before.is;
  const [was, is] = [linesOf(old ? textOf(old) : []), linesOf(textOf(now))];
  const [removed, added] = [without(was, is), without(is, was)];
  const change = {
    removed: removed.slice(0, LINES_MAX),
    added: added.slice(0, LINES_MAX),
    removedCount: removed.length,
    addedCount: added.length,
  };
  known.set(now, { old, nodeIP, is: change });
  return change;
}
