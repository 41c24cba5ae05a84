import type { Rect } from '../../../base/kit/geometry.ts';
import type { Route } from '../../../base/graph/route.ts';
import { along, routePathData, routeThrough } from '../../../base/graph/route.ts';
import { paintMark } from '../../../base/kit/paintMark.ts';
import { colour, setColours } from '../../../base/kit/colours.ts';
import type { Drops, Strand } from './Strand.ts';

/** Drops move at this speed, px per ms, and are drawn this often, ms. */
const SPEED = 0.066;
const FRAME_MS = 33;
const SLOW_FRAME_MS = 100;
const DROP_RADIUS = 3;
const SOLID_RADIUS = 2;
const CROSS_RADIUS = 11;
/** These cover the diagram's wire and plug. */
const WIRE_PX = 4;
const PLUG_PX = 7;

/** What the worker draws. */
export interface LoadPicture {
  readonly strands: readonly Strand[];
  readonly drops: readonly Drops[];
  /** The part of the diagram that the canvases cover, and device pixels per pixel. */
  readonly box: Rect;
  readonly ratio: number;
  readonly colours: Readonly<Record<string, string>>;
  readonly motion: 'still' | 'slow' | 'full';
}

/** Messages from the page. Ribbons have a canvas of their own, since they change once a second. */
export type ToLoadPainter =
  | { readonly ribbons: OffscreenCanvas; readonly drops: OffscreenCanvas }
  | LoadPicture;

interface Drop {
  /** Distance from the start of the strand, px. */
  at: number;
  readonly fails: boolean;
}

/** A strand's drops. They keep their places when its rate changes. */
interface Moving {
  readonly strand: Drops;
  readonly route: Route;
  /** The newest first. */
  readonly all: Drop[];
  /** Distance that the load has moved since the newest drop, and failing drops that are due. */
  moved: number;
  due: number;
}

function move(d: Moving, px: number): void {
  const { all, strand, route } = d;
  for (const drop of all) drop.at += px;
  for (d.moved += px; d.moved >= strand.apart;) {
    d.moved = Math.min(d.moved - strand.apart, px);
    d.due += strand.failing;
    const fails = d.due >= 0.5;
    if (fails) d.due--;
    all.unshift({ at: d.moved, fails });
  }
  while (all.length > 0 && all.at(-1)!.at > route.length) all.pop();
}

/** Returns the shape that covers the tip of a strand's wire. */
function tipOf({ wire, tip }: Strand): Path2D {
  const [[u, v], [x, y]] = [wire.at(-2)!, wire.at(-1)!];
  const [dx, dy] = [Math.sign(x - u), Math.sign(y - v)];
  const corner = (back: number, side: number): string =>
    `${x - dx * back - dy * side} ${y - dy * back + dx * side}`;
  const half = 0.75 * tip;
  return new Path2D(
    `M${corner(0, 1)}L${corner(tip, half)} ${corner(tip, -half)} ${corner(0, -1)}z`,
  );
}

/** Draws the loads of the map and of the Application view in a worker. */
export class LoadPainter {
  #ribbons: OffscreenCanvasRenderingContext2D | undefined;
  #pen: OffscreenCanvasRenderingContext2D | undefined;
  #picture: LoadPicture | undefined;
  #drops = new Map<string, Moving>();
  #timer: ReturnType<typeof setTimeout> | undefined;
  #paintedAt = 0;

  receive(m: ToLoadPainter): void {
    if ('ribbons' in m) {
      this.#ribbons = m.ribbons.getContext('2d')!;
      this.#pen = m.drops.getContext('2d')!;
      return;
    }
    const wasMoving = this.#timer !== undefined;
    this.#picture = m;
    setColours(m.colours);
    this.#drops = new Map(
      [...m.strands, ...m.drops].map((s) => [s.id, this.#dropsOf(s, wasMoving)]),
    );
    this.#paintRibbons(this.#cleared(this.#ribbons!));
    if (!wasMoving) this.#paintedAt = performance.now();
    this.#frame();
  }

  #dropsOf(strand: Drops, wasMoving: boolean): Moving {
    const route = routeThrough('data', strand.points);
    const old = this.#drops.get(strand.id);
    const isAlike = old?.strand.failing === strand.failing && old.strand.apart === strand.apart;
    if (old && ((wasMoving && this.#picture!.motion !== 'still') || isAlike))
      return { ...old, strand, route };
    const fresh = {
      strand,
      route,
      all: [],
      moved: strand.apart * strand.phase,
      due: strand.phase - 0.5,
    };
    move(fresh, route.length);
    return fresh;
  }

  #cleared(g: OffscreenCanvasRenderingContext2D): OffscreenCanvasRenderingContext2D {
    const { box, ratio } = this.#picture!;
    const [width, height] = [Math.ceil(box.w * ratio), Math.ceil(box.h * ratio)];
    if (g.canvas.width !== width || g.canvas.height !== height)
      Object.assign(g.canvas, { width, height });
    g.setTransform(ratio, 0, 0, ratio, -box.x * ratio, -box.y * ratio);
    g.clearRect(box.x, box.y, box.w + 1, box.h + 1);
    return g;
  }

  #paintRibbons(g: OffscreenCanvasRenderingContext2D): void {
    const stroke = (path: Path2D, width: number, token: string, alpha: number): void => {
      Object.assign(g, { lineWidth: width, strokeStyle: colour(token), globalAlpha: alpha });
      g.stroke(path);
    };
    const all = this.#picture!.strands.map(({ id }) => {
      const d = this.#drops.get(id)!;
      return [new Path2D(routePathData(d.route)), d] as const;
    });
    for (const { wire } of this.#picture!.strands)
      stroke(new Path2D(routePathData(routeThrough('data', wire))), WIRE_PX, 'frame', 1);
    g.fillStyle = colour('frame');
    for (const strand of this.#picture!.strands) if (strand.tip > 0) g.fill(tipOf(strand));
    for (const [path, { strand }] of all) stroke(path, strand.width, 'panel', 1);
    for (const [path, { strand }] of all) {
      stroke(path, strand.width - 0.5, 'data', 0.34 * (1 - strand.failing));
      if (strand.failing > 0) stroke(path, strand.width - 0.5, 'fail', 0.24 * strand.failing);
    }
  }

  #frame(): void {
    const { motion } = this.#picture!;
    const now = performance.now();
    const px = motion === 'still' ? 0 : Math.min(now - this.#paintedAt, 2 * SLOW_FRAME_MS) * SPEED;
    this.#paintedAt = now;
    for (const d of this.#drops.values()) if (px > 0) move(d, px);
    const g = this.#cleared(this.#pen!);
    this.#paintDrops(g);
    this.#paintPlugs(g);
    this.#paintCrosses(g);
    clearTimeout(this.#timer);
    const ms = motion === 'slow' ? SLOW_FRAME_MS : FRAME_MS;
    this.#timer = motion === 'still' ? undefined : setTimeout(() => this.#frame(), ms);
  }

  /** A failing drop is a small cross, so that it differs in more than colour. */
  #paintDrops(g: OffscreenCanvasRenderingContext2D): void {
    const [good, failing] = [new Path2D(), new Path2D()];
    const isSolid = this.#picture!.drops.length > 0;
    for (const { all, route, strand } of this.#drops.values()) {
      const r = isSolid ? SOLID_RADIUS : Math.min(DROP_RADIUS, 1 + strand.width / 2);
      for (const { at, fails } of all) {
        const [x, y] = along(route, at / route.length);
        if (!fails) {
          good.moveTo(x + r, y);
          good.arc(x, y, r, 0, 2 * Math.PI);
          continue;
        }
        for (const slope of [r, -r]) {
          failing.moveTo(x - r, y - slope);
          failing.lineTo(x + r, y + slope);
        }
      }
    }
    const [token, lineWidth] = isSolid ? ['on-fill', 1.25] : ['fail', 2];
    Object.assign(g, { fillStyle: colour('data'), strokeStyle: colour(token), lineWidth });
    g.fill(good);
    g.stroke(failing);
  }

  #paintPlugs(g: OffscreenCanvasRenderingContext2D): void {
    g.beginPath();
    for (const { points, isPlugged } of this.#picture!.strands) {
      const [x, y] = points.at(-1)!;
      const corners = [PLUG_PX, 0, 0, PLUG_PX];
      if (isPlugged) g.roundRect(x - 11, y - PLUG_PX, 10.5, 2 * PLUG_PX, corners);
    }
    g.fillStyle = colour('data');
    g.fill();
  }

  #paintCrosses(g: OffscreenCanvasRenderingContext2D): void {
    for (const { cross } of this.#picture!.strands) {
      if (!cross) continue;
      const [x, y] = cross;
      Object.assign(g, { fillStyle: colour('panel'), strokeStyle: colour('fail'), lineWidth: 1.5 });
      g.beginPath();
      g.arc(x, y, CROSS_RADIUS, 0, 2 * Math.PI);
      g.fill();
      g.stroke();
      paintMark(g, 'm-lost', { x, y });
    }
  }
}
