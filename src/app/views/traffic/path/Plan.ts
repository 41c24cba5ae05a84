import type { Dataplane } from '../../../../engine/api/Dataplane.ts';
import type { Point, Rect } from '../../../base/kit/geometry.ts';

type Three<T> = readonly [T, T, T];

/** A gate's place along the flow, and its label. */
type Gate = readonly [along: number, label: Point];

/**
 * The measures of one size of the picture. After the lookup, packets flow to the right, or down
 * in an upright picture: `along` is measured in that direction, and `across` at a right angle to it.
 */
export interface Plan {
  readonly width: number;
  readonly height: number;
  readonly upright: boolean;
  /** Only a large picture has menus, the entry in conntrack and counters. */
  readonly large: boolean;
  /** Font sizes. */
  readonly type: Readonly<Record<'title' | 'name' | 'text' | 'note', number>>;
  readonly packet: number;
  /** The line from the client into the kernel, the kernel's top, and the lane of replies. */
  readonly spine: number;
  readonly border: number;
  readonly lane: number;
  readonly client: Rect;
  readonly plate: Rect;
  /** The table of connections in a large or low picture. Beside kube-proxy's connections it has only its name. */
  readonly conntrack: Readonly<Record<'named' | 'withEntry', Rect>>;
  /** kube-proxy beside the path, and the tip of its arrow. */
  readonly writer: Rect;
  readonly writes: Point;
  /** The titles of the lookup and of the pick, and the label "1 lookup". */
  readonly findTitle: Point;
  readonly pickTitle: Readonly<Record<Exclude<Dataplane, 'userspace'>, Point>>;
  readonly lookup: Point;
  /** The first rung, the distance to the next, and the most rungs and thin rungs. */
  readonly ladder: Readonly<{ first: Rect; step: number; rungs: number; thin: number }>;
  /** Returns the corners from the rung at a height to the first die. */
  readonly fromRung: (y: number, across: number) => readonly Point[];
  readonly map: Rect;
  /** The corners from the map to its die. */
  readonly fromMap: readonly Point[];
  readonly dial: Readonly<{ hub: Point; radius: number; degrees: Three<number>; contact: number }>;
  /** userspace: kube-proxy, the x of its two connections, and the middle of its last turn. */
  readonly arch: Readonly<{ box: Rect; up: number; down: number; turn: Point; radius: number }>;
  readonly connections: readonly [Point, Point];
  /** The height from which a flag hangs on the second connection. */
  readonly dialFlag: number;
  /** Returns the corners from kube-proxy's second connection to an exit. */
  readonly fromProxy: (across: number) => readonly Point[];
  /** Along: the dice, and the stretch in which wires cross before the gate. */
  readonly dice: number;
  readonly die: number;
  readonly crossing: readonly [from: number, to: number];
  readonly gate: Gate;
  /** DNAT and SNAT, when there are both. */
  readonly gates: readonly [Gate, Gate];
  /** Along: where a packet waits after the gate, where wires turn, and the kernel's end. */
  readonly translated: number;
  readonly bends: Three<number>;
  readonly kernel: number;
  /** Across: the ways out of the mechanism, and the middles of the cards. */
  readonly exits: Three<number>;
  readonly cards: Three<number>;
  /** Along: where the cards and the other nodes begin. */
  readonly card: number;
  readonly others: number;
  /** A card's size along and across, and a node's margins across, from the middle of its card. */
  readonly cardSize: readonly [along: number, across: number];
  readonly margins: readonly [before: number, after: number];
}

/** Returns the point at a place along and across a plan's flow. */
export function pointAt({ upright }: Plan, along: number, across: number): Point {
  return upright ? [across, along] : [along, across];
}
