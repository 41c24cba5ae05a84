import { overlaps, type Rect, rectStyle } from '../../base/kit/geometry.ts';
import { flagPlace, trunkOf } from '../../base/graph/flagPlace.ts';
import { namePlates } from '../../base/graph/labels.ts';
import type { Layout } from '../../base/graph/layout.ts';
import type { Route } from '../../base/graph/route.ts';
import { along } from '../../base/graph/route.ts';
import { stationOf } from '../../base/graph/stations.ts';
import { machineOf } from '../../base/story/actors.ts';
import type { Hop } from '../../base/story/Hop.ts';
import { hopFlag } from '../../panels/canvas/hopFlag.ts';
import { WAITING_MAX, waysOf } from '../../panels/canvas/waysOf.ts';
import { LitRoutes } from '../../panels/canvas/LitRoutes.tsx';

/** The distance between two arrowheads, and that of the last one from the middle of the receiver. */
const PITCH = 70;
const FROM_END = 20;
const BAND_TITLE_H = 48;

/** Shows the direction of a route, which on the page a moving mark does. */
function Arrowheads({ route }: { route: Route }) {
  const count = Math.max(0, Math.ceil((route.length - 2 * FROM_END) / PITCH));
  return Array.from({ length: count }, (_, i) => {
    const [x, y, angle] = along(route, 1 - (FROM_END + i * PITCH) / route.length);
    const transform = `translate(${x} ${y}) rotate(${(angle * 180) / Math.PI})`;
    return <path key={i} className="head" d="M-7 -8L8 0L-7 8z" transform={transform} />;
  });
}

/** Returns the word of a hop's flag, with the kind of its object. */
export function flagText(hop: Hop): string {
  const flag = hopFlag(hop);
  const { kind } = hop.params;
  return kind && !hop.code.startsWith('call') && /^[A-Z]+$/.test(flag) ? `${flag} ${kind}` : flag;
}

/** Moves the flag of a hop within a control-plane node next to its sender, if there is room. */
function besideSender(l: Layout, flag: Rect, sender: string): Rect {
  const [card, station] = [l.places.get(machineOf(sender)), stationOf(l, sender)];
  if (!card?.controlPlane || !station) return flag;
  // A still picture enlarges its flag.
  const gap = flag.w / 8;
  const x = station.x < card.x + card.w / 2 ? card.x - gap - flag.w : card.x + card.w + gap;
  const box = { ...flag, x, y: station.y + (station.h - flag.h) / 2 };
  const isBelowTitle = !l.details && box.y >= l.bands.controlPlane.y + BAND_TITLE_H;
  const isInside =
    x - gap >= (isBelowTitle ? l.bands.controlPlane.x : l.gutter) && x + flag.w + gap <= l.width;
  return isInside && ![...l.places.values()].some((other) => overlaps(other, box)) ? box : flag;
}

/** Returns the x of a flag before a short route, or after it if the flag would cover kubectl. */
function besideRoute(l: Layout, flag: Rect, xs: readonly number[]): number {
  const [before, after] = [Math.min(...xs) - flag.w - FROM_END, Math.max(...xs) + FROM_END];
  const fitsAfter = after + flag.w + FROM_END <= namePlates(l).api.x;
  return fitsAfter && overlaps(l.kubectl, { ...flag, x: before }) ? after : before;
}

/** The routes of a hop with their direction, and its flag, which avoids the `queued` Pods. */
export function StillHop({ l, hop, queued }: { l: Layout; hop: Hop; queued: number }) {
  const { pairs, routes } = waysOf(l, hop);
  const waiting = Math.min(queued, WAITING_MAX);
  const last = routes.at(-1);
  if (!last) return null;
  const hue = hop.failed ? 'fail' : last.kind;
  const text = last.length > 0 ? flagText(hop) : '';
  const { from } = pairs.at(-1)!;
  const flag = flagPlace(l, last, { machine: machineOf(from), text, waiting });
  const xs = last.points.map(([x]) => x);
  const isCovered =
    last.points.some(([, y]) => y === flag.y + flag.h / 2) &&
    Math.max(...xs) - Math.min(...xs) < flag.w + PITCH;
  const x = isCovered ? besideRoute(l, flag, xs) : flag.x;
  const box =
    trunkOf(l, last) === undefined ? besideSender(l, { ...flag, x }, from) : { ...flag, x };
  return (
    <>
      <LitRoutes layout={l} routes={routes} hue={hue} Marks={Arrowheads} />
      {text !== '' && (
        <b className={`flag ${hue}`} style={rectStyle(box)}>
          {text}
        </b>
      )}
    </>
  );
}
