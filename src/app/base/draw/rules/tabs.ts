import type { Rect, Size } from '../../kit/geometry.ts';
import { textWidth } from '../../kit/textWidth.ts';
import type { DrawnRule } from './DrawnRule.ts';
import type { Edge } from './placeRules.ts';

/** The font size of rules in a drawing's own pixels. */
export const RULE_TEXT = 12;
const TAB_HEIGHT = 23;
const TABS_MAX = 2;
/** The width of a tab besides its text, with the gap to the next one; and that of "+2". */
const PADDING = 20;
const GAP = 8;
export const COUNT_SIZE = { width: 34, height: TAB_HEIGHT };

/** A rule at its place in a drawing. Those of one edge share their `anchor` object. */
export interface AnchoredRule {
  readonly rule: DrawnRule;
  readonly anchor: Rect;
  readonly edge: Edge;
  readonly isOpen: boolean;
}

/** Returns the size of a rule's quiet tab. It needs no DOM, so it is also known while the rule is open. */
export function tabSize({ brief, title, change }: DrawnRule): Size {
  const values = change ? [change.was, change.now].flatMap((value) => value ?? []) : [];
  const marks = values.reduce((sum, value) => sum + textWidth(value, RULE_TEXT, 'mono') + 17, 0);
  const text = textWidth(brief ?? title, RULE_TEXT, change ? 'bold' : 'sans');
  return { width: Math.ceil(text + marks + PADDING), height: TAB_HEIGHT };
}

/** Returns the rules of one frame that are only counted: all but two, or as many as fit. An open rule is always drawn. */
export function countedTabs<T extends AnchoredRule>(rules: readonly T[]): readonly T[] {
  const tabs = rules.filter(({ rule }) => rule.brief !== undefined);
  const fits = (count: number): boolean =>
    tabs.slice(0, count).reduce((sum, { rule }) => sum + tabSize(rule).width + GAP, -GAP) +
      (count < tabs.length ? COUNT_SIZE.width + GAP : 0) <=
    (tabs[0]?.anchor.w ?? 0);
  let count = Math.min(TABS_MAX, tabs.length);
  while (count > 0 && !fits(count)) count--;
  return tabs.slice(count);
}
