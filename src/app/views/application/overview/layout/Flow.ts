import { BROWSER } from '../../Places.ts';
import type { Plan } from './Plan.ts';
import type { Block, Edge, Shape } from './Shape.ts';

/** An edge from left to right. One that `isTurned` closes a cycle, and its call runs the other way. */
export interface Arc extends Edge {
  readonly isTurned: boolean;
}

/** Numbers the blocks by their distance from the browser, or else from a block that nothing calls. */
function distances({ blocks, edges }: Shape): Map<string, number> {
  const called = new Set(edges.map(({ to }) => to));
  const ids = blocks.map(({ id }) => id);
  const found = new Map<string, number>();
  for (const start of [BROWSER, ...ids.filter((id) => !called.has(id)), ...ids]) {
    const queue = found.has(start) ? [] : [start];
    for (const id of queue) {
      found.set(id, found.size);
      for (const { from, to } of edges)
        if (from === id && !found.has(to) && !queue.includes(to)) queue.push(to);
    }
  }
  return found;
}

/** The calls of a shape without their cycles. */
export class Flow {
  readonly blocks: readonly Block[];
  readonly arcs: readonly Arc[];
  readonly #before = new Map<string, string[]>();
  readonly #after = new Map<string, string[]>();

  /** A cycle is cut at the call that is furthest from the browser, unless `former` has cut it elsewhere. */
  constructor(shape: Shape, former?: Plan) {
    const far = distances(shape);
    const column = (id: string): number => former?.stacks.get(id)?.column ?? NaN;
    const wasForward = ({ id, from, to }: Edge): number =>
      Number(former?.lanes.has(id) === true && column(from) < column(to));
    this.blocks = shape.blocks;
    this.arcs = shape.edges
      .toSorted((a, b) => wasForward(b) - wasForward(a) || far.get(a.from)! - far.get(b.from)!)
      .map((edge) => this.#add(edge));
  }

  /** Returns the blocks that must be at the left of one. The browser is among them. */
  before(id: string): readonly string[] {
    return this.#before.get(id) ?? [];
  }

  after(id: string): readonly string[] {
    return this.#after.get(id) ?? [];
  }

  isLoose(id: string): boolean {
    return !this.#before.has(id) && !this.#after.has(id);
  }

  #add(edge: Edge): Arc {
    const ahead = new Set([edge.to]);
    for (const id of ahead) for (const next of this.after(id)) ahead.add(next);
    const isTurned = ahead.has(edge.from);
    const [from, to] = isTurned ? [edge.to, edge.from] : [edge.from, edge.to];
    this.#after.set(from, [...this.after(from), to]);
    this.#before.set(to, [...this.before(to), from]);
    return { id: edge.id, from, to, isTurned };
  }
}
