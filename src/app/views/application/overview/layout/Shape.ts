import { sumOf } from '../../../../base/kit/sumOf.ts';
import { textWidth } from '../../../../base/kit/textWidth.ts';
import type { Setting } from '../../diagram/layout/Drawing.ts';
import { BROWSER } from '../../Places.ts';
import type { Graph, Link } from '../Graph.ts';
import { hubsOf, cardLabel, SMALL } from '../labels.ts';

/** The room between two cards of a stack, em. */
export const STACK_GAP = 0.25;

/** A stack as the layout sees it. */
export interface Block {
  readonly id: string;
  readonly region: string;
  readonly name: string;
  readonly w: number;
  /** Its width if its cards name their Namespace. */
  readonly notedW: number;
  readonly h: number;
  readonly cards: readonly { readonly key: string; readonly h: number }[];
}

/** A link between the ids of two blocks, or from the browser. */
export interface Edge {
  readonly id: string;
  readonly from: string;
  readonly to: string;
}

/** All that the layout depends on, as plain data. It stays the same when Pods change. */
export interface Shape {
  readonly blocks: readonly Block[];
  readonly edges: readonly Edge[];
}

export const regionNameWidth = (name: string): number => textWidth(name, SMALL);

/** Returns whether a link always has a line. Of a hub's own calls, only the observed ones do. */
export function hasLine({ from, to, isSolid }: Link, hubs: ReadonlyMap<string, number>): boolean {
  return from === BROWSER || (!hubs.has(to) && (isSolid || !hubs.has(from)));
}

/** Returns what the first card of a stack says in place of the lines of its callers, or ''. */
export function callersNote(count: number | undefined, t: Setting['t']): string {
  return count ? t('callers', { count }) : '';
}

export function shapeOf(graph: Graph, t: Setting['t']): Shape {
  const hubs = hubsOf(graph.links);
  const blocks = graph.stacks.map(({ id, region, cards }): Block => {
    const labelsWith = (namespace: string) =>
      cards.map((card) => cardLabel(card, t, callersNote(hubs.get(card.key), t), namespace));
    const labels = labelsWith('');
    return {
      id,
      region,
      name: cards[0]!.name,
      w: Math.max(...labels.map(({ w }) => w)),
      notedW: Math.max(...labelsWith(region).map(({ w }) => w)),
      h: sumOf(labels.map(({ h }) => h + STACK_GAP)) - STACK_GAP,
      cards: cards.map(({ key }, i) => ({ key, h: labels[i]!.h })),
    };
  });
  const edges = graph.links
    .filter((link) => hasLine(link, hubs))
    .map(({ id, from, to }) => ({ id, from: graph.homeOf(from)?.stack.id ?? from, to }));
  return { blocks, edges };
}
