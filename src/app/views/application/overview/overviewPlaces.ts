import { middleOf, type Point, type Rect, rectAround, rectAt } from '../../../base/kit/geometry.ts';
import { BROWSER, type Places } from '../Places.ts';
import type { Graph, Home } from './Graph.ts';
import { type Plan, TRUNK_X } from './layout/Plan.ts';
import { DISC, lineOf } from './lines.ts';

export const scaledRect = ({ x, y, w, h }: Rect, by: number): Rect =>
  rectAt(x * by, y * by, w * by, h * by);

export const scaledPoints = (points: readonly Point[], by: number): Point[] =>
  points.map(([x, y]) => [x * by, y * by]);

/** Returns the box of an object on a card: the disc for a Service, and otherwise the card. `em` is in the box's units. */
export function boxOn(card: Rect, { stack }: Home, key: string, em: number): Rect {
  if (!stack.services.includes(key)) return card;
  return rectAround([card.x - DISC.out * em, middleOf(card)[1]], 2 * DISC.radius * em);
}

/** Returns the way from a card's edge to one of its Pods, which has no line. Other parts of a card have no way. */
export function wayInto(card: Rect, to: string): Point[] | undefined {
  const [x, y] = middleOf(card);
  return to.startsWith('Pod/')
    ? [
        [Math.max(card.x, x - 20), y],
        [x, y],
      ]
    : undefined;
}

/** Returns where an overview has drawn what, with names of `size` px. */
export function overviewPlaces(plan: Plan, graph: Graph, size: number): Places {
  const box = (key: string): Rect | undefined => {
    if (key === BROWSER) return rectAt(TRUNK_X * size, 0, 0, 0);
    const home = graph.homeOf(key);
    if (!home) return undefined;
    const own = home.stack.services.includes(key)
      ? plan.stacks.get(home.stack.id)
      : plan.cards.get(home.card.key);
    return scaledRect(boxOn(own!, home, key, 1), size);
  };
  return {
    width: plan.width * size,
    height: plan.height * size,
    box,
    omits: (key) => key !== '' && !box(key),
    row: (key) => (graph.homeOf(key)?.card.form === 'missing' ? box(key) : undefined),
    way(start, end) {
      const [caller, called] = [graph.homeOf(start), graph.homeOf(end)];
      if (!called || (!caller && start !== BROWSER)) return undefined;
      if (caller?.stack === called.stack) return wayInto(box(called.card.key)!, end);
      const [from, to] = [caller?.card.key ?? BROWSER, called.stack.id];
      return scaledPoints(
        lineOf(plan, graph, { id: `${from}>${to}`, from, to }).pieces.flat(),
        size,
      );
    },
    taken: [...plan.cards.values()].map((card) => scaledRect(card, size)),
  };
}
