import type { Rect } from '../kit/geometry.ts';
import { textWidth } from '../kit/textWidth.ts';
import { dnsPlate, namePlates } from './labels.ts';
import type { Layout } from './layout.ts';
import { queueOf } from './queue.ts';
import type { Route } from './route.ts';
import { along } from './route.ts';
import { interiorOf } from './stations.ts';

const HEIGHT = 20;
const GAP = 4;
/** The font size of a flag, and its padding. */
const FONT_SIZE = 12;
const PADDING = 14;
/** The room that a machine's name takes, and that its address takes, in the head of its card. */
const NAME_W = 84;
const ADDRESS_W = 64;

/** A flag's text, the machine that sends, and how many Pods wait on the API line. */
interface Flagged {
  readonly text: string;
  readonly machine: string;
  readonly waiting: number;
}

/** The branches of packed workers have no room for a flag. */
const roomyRows = (l: Layout): Layout['rows'] => (l.packing ? [] : l.rows);

/** Returns the height of the trunk that a route takes, if it takes one. */
export function trunkOf(l: Layout, r: Route): number | undefined {
  const trunks = [l, ...roomyRows(l)].map((row) => (r.kind === 'data' ? row.dataY : row.apiY));
  return r.points.find(([, y]) => trunks.includes(y))?.[1];
}

/**
 * Places the flag of a hop where no name is: on the trunk that its route takes, after the waiting
 * Pods. Where the route takes none, it is beside the name of the machine, if there is room.
 */
export function flagPlace(l: Layout, r: Route, { text, machine, waiting }: Flagged): Rect {
  const w = Math.ceil(textWidth(text, FONT_SIZE) + PADDING);
  const trunk = trunkOf(l, r);
  const p = l.places.get(machine);
  // A machine's labels may be beside its name.
  const head = p && !p.fittings?.tagWidth && interiorOf(p, l).head;
  if (trunk === undefined && p && head && head.w - NAME_W >= Math.max(w, ADDRESS_W)) {
    const covering = l.details ? Math.max(w, ADDRESS_W) : w;
    return { x: p.x + head.x + head.w - covering, y: p.y + head.y + 1, w: covering, h: HEIGHT };
  }
  const { api, data } = namePlates(l);
  const before = r.kind === 'data' ? data : queueOf(l, waiting);
  const wanted = Math.max(along(r, 0.5)[0] - w / 2, before.x + before.w + GAP);
  const y = trunk ?? roomyRows(l)[p?.row ?? 0]?.apiY ?? l.apiY;
  const after = (y === l.dataY && dnsPlate(l)) || api;
  return { x: Math.round(Math.min(wanted, after.x - GAP - w)), y: y - HEIGHT / 2, w, h: HEIGHT };
}
