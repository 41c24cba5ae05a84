import type { Setting } from '../diagram/layout/Drawing.ts';
import { BROWSER } from '../Places.ts';
import type { Face, Faces } from './faces.ts';
import type { Graph } from './Graph.ts';
import { hubsOf } from './labels.ts';
import type { Plan } from './layout/Plan.ts';
import { callersNote } from './layout/Shape.ts';

/** In a narrower room the cards form a list, px. */
export const LIST_BELOW = 420;

/** One state of a graph with its plan. */
export interface Overview {
  readonly graph: Graph;
  readonly plan: Plan;
  readonly faces: Faces;
  readonly t: Setting['t'];
}

/** Returns the faces that a state has, region by region and column by column. */
export function facesInOrder({ graph, plan, faces, t }: Overview, hasLines = true) {
  const hubs = hubsOf(graph.links);
  const callers = (id: string) =>
    hasLines && hubs.has(id)
      ? faces.links.filter(({ from, to }) => to === id && from !== BROWSER).length
      : 0;
  const stacks = [...plan.stacks.keys()].map((id) => graph.homeOf(id)!.stack);
  // A list has room for the regions that a plan has given up.
  const regions = new Set([
    ...plan.regions.map(({ name }) => name),
    ...(hasLines ? [] : stacks.map(({ region }) => region)),
  ]);
  const names = regions.size > 1 ? [...regions] : [undefined];
  return names.map((name) => ({
    name,
    own: stacks
      .filter(({ region }) => name === undefined || region === name)
      .flatMap(({ id, region, cards }) => {
        const namespace = hasLines && plan.noted.has(id) ? region : '';
        return cards.flatMap(
          ({ key }): Face | [] => faces.of(key, callersNote(callers(key), t), namespace) ?? [],
        );
      }),
  }));
}
