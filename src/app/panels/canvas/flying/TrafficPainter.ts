import type { Rect } from '../../../base/kit/geometry.ts';
import { courseProgress } from '../../../base/graph/course.ts';
import type { Route } from '../../../base/graph/route.ts';
import { along, routePathData } from '../../../base/graph/route.ts';
import { MarkSprites } from '../../../base/kit/MarkSprites.ts';
import type { Pen } from '../../../base/kit/paintMark.ts';
import { colour, setColours } from '../../../base/kit/colours.ts';
import type { Traffic } from '../../../base/stores/traffic.ts';
import type { NumberedCourse, Sight, ToPainter } from './ToPainter.ts';

const MARK_PX = 14;
const LIT_PX = 19;
const LOST_PX = 16;

/** With more marks than these a packet is a plain square, and every second frame is drawn. */
const DENSE = 200;
const DENSE_PX = 10;
const DENSE_MS = 30;

/** Least time between two frames on a slow page, and while only the lines' brightness changes, ms. */
const SLOW_MS = 80;
const FLOW_MS = 150;

/** A line's rate falls to 1/e in this time, ms. */
const FADE_MS = 250;

/** Draws moving messages in its own worker, from routes, marks and times only. */
export class TrafficPainter {
  #g: OffscreenCanvasRenderingContext2D | undefined;
  #sight: Sight | undefined;
  #clock: Traffic['clock'] = { zero: 0, stands: 0 };
  #ways: Route[] = [];
  #labels: readonly Rect[] = [];
  readonly #courses = new Map<number, NumberedCourse>();
  /** Messages a second by route, decaying. */
  readonly #flow = new Map<number, number>();
  readonly #sprites = new MarkSprites();
  #asked = false;
  #fresh = true;
  #paintedAt = 0;

  hear(m: ToPainter): void {
    switch (m.say) {
      case 'canvas':
        this.#g = m.canvas.getContext('2d')!;
        break;
      case 'sight':
        this.#look(m.sight);
        break;
      case 'colours':
        setColours(m.colours);
        this.#fresh = true;
        break;
      case 'labels':
        this.#labels = m.labels;
        break;
      case 'clear':
        this.#ways = [];
        this.#courses.clear();
        this.#flow.clear();
        break;
      case 'change':
        this.#clock = m.clock;
        this.#ways.push(...m.ways);
        for (const n of m.gone) this.#courses.delete(n);
        for (const c of m.more) this.#courses.set(c.n, c);
        for (const [way, n] of m.flow) this.#flow.set(way, (this.#flow.get(way) ?? 0) + n);
    }
    this.#ask();
  }

  #look(sight: Sight): void {
    this.#sight = sight;
    this.#fresh = true;
    const canvas = this.#g?.canvas;
    const [width, height] = [sight.width, sight.height].map((x) => Math.round(x * sight.ratio));
    if (!canvas || (canvas.width === width && canvas.height === height)) return;
    canvas.width = width!;
    canvas.height = height!;
  }

  #now(): number {
    return this.#clock.stands ?? performance.timeOrigin + performance.now() - this.#clock.zero;
  }

  /** Requests an animation frame, and further ones while something moves. */
  #ask(): void {
    if (this.#asked) return;
    this.#asked = true;
    requestAnimationFrame(() => {
      this.#asked = false;
      if (this.#g && this.#sight && this.#paint(this.#g, this.#sight)) this.#ask();
    });
  }

  /** Paints a frame. Returns whether something is still moving. */
  #paint(g: Pen, w: Sight): boolean {
    const now = this.#now();
    for (const c of this.#courses.values()) if (now > c.until) this.#courses.delete(c.n);
    const isChanging = (c: NumberedCourse): boolean => c.until < Infinity || now < c.start + c.ms;
    const moves =
      this.#flow.size > 0 ||
      (this.#clock.stands === undefined && [...this.#courses.values()].some(isChanging));
    const dense = this.#courses.size > DENSE;
    const passed = performance.now() - this.#paintedAt;
    const apart = this.#courses.size === 0 ? FLOW_MS : w.slow ? SLOW_MS : dense ? DENSE_MS : 0;
    if (moves && !this.#fresh && passed < apart) return true;
    this.#paintedAt += passed;
    if (this.#fresh) this.#sprites.clear();
    this.#fresh = false;
    g.setTransform(1, 0, 0, 1, 0, 0);
    g.clearRect(0, 0, g.canvas.width, g.canvas.height);
    if (this.#flow.size > 0) this.#paintFlow(g, w, passed);
    const seen = [...this.#courses.values()].filter(
      (c) => now >= c.start && (c.lit || !w.hidden[c.look.filter]),
    );
    if (dense) this.#crowd(g, seen.filter(isPlain), now, w);
    const singles = dense ? seen.filter((c) => !isPlain(c)) : seen;
    for (const c of singles) if (!isOnTop(c)) this.#single(g, c, now, w);
    if (seen.length > 0 || this.#flow.size > 0) this.#clearLabels(g, w);
    for (const c of singles) if (isOnTop(c)) this.#single(g, c, now, w);
    return moves;
  }

  #clearLabels(g: Pen, w: Sight): void {
    inDiagram(g, w);
    for (const box of this.#labels) g.clearRect(box.x, box.y, box.w, box.h);
    g.setTransform(1, 0, 0, 1, 0, 0);
  }

  /** Draws packets under load in one colour, which is set once. */
  #crowd(g: Pen, courses: readonly NumberedCourse[], now: number, w: Sight): void {
    const k = w.zoom * w.ratio;
    const edge = Math.max(2, Math.round(DENSE_PX * k));
    const left = w.x * w.ratio - edge / 2;
    const top = w.y * w.ratio - edge / 2;
    const at = courses.map((c) => {
      const [x, y] = along(this.#ways[c.way]!, courseProgress(c, now, w.still));
      return [Math.round(x * k + left), Math.round(y * k + top)] as const;
    });
    g.fillStyle = colour('panel');
    for (const [x, y] of at) g.fillRect(x - 1, y - 1, edge + 2, edge + 2);
    g.fillStyle = colour('data');
    for (const [x, y] of at) g.fillRect(x, y, edge, edge);
  }

  #single(g: Pen, c: NumberedCourse, now: number, w: Sight): void {
    const { look, lit } = c;
    const way = this.#ways[c.way]!;
    const share = courseProgress(c, now, w.still);
    const [x, y, angle] = along(way, share);
    const k = w.zoom * w.ratio;
    const px = x * k + w.x * w.ratio;
    const py = y * k + w.y * w.ratio;
    const lost = c.lost && (w.still || now - c.start >= c.ms);
    if (look.trail > 0 && !w.still && !lost) paintTrail(g, c, way, { share, w });
    if (lit && !lost) paintHalo(g, px, py, { radius: 12 * k, hue: look.line });
    const size = (lit ? LIT_PX : lost ? LOST_PX : MARK_PX) * k;
    const image = this.#sprites.get(
      lost ? 'm-lost' : c.mark,
      size,
      look.turns && !lost ? angle : 0,
    );
    const half = image.width / 2;
    g.drawImage(image, Math.round(px - half), Math.round(py - half));
  }

  /** Above ×10 a line's brightness is its rate. */
  #paintFlow(g: Pen, w: Sight, passedMs: number): void {
    const fade = Math.exp(-Math.min(passedMs, FADE_MS) / FADE_MS);
    inDiagram(g, w);
    for (const [n, rate] of this.#flow) {
      const way = this.#ways[n]!;
      const next = rate * fade;
      if (next < 0.05) this.#flow.delete(n);
      else this.#flow.set(n, next);
      g.globalAlpha = Math.min(0.28, rate / 40);
      g.strokeStyle = colour(way.kind);
      g.lineWidth = 9;
      g.lineCap = 'round';
      g.stroke(new Path2D(routePathData(way)));
    }
    g.globalAlpha = 1;
    g.setTransform(1, 0, 0, 1, 0, 0);
  }
}

/** The cross of a lit hop must be seen wherever it ends. */
function isOnTop(c: NumberedCourse): boolean {
  return c.lit && c.lost;
}

function isPlain(c: NumberedCourse): boolean {
  return c.look.line === 'data' && !c.lost && !c.lit;
}

function inDiagram(g: Pen, w: Sight): void {
  const k = w.zoom * w.ratio;
  g.setTransform(k, 0, 0, k, w.x * w.ratio, w.y * w.ratio);
}

function paintHalo(
  g: Pen,
  x: number,
  y: number,
  { radius, hue }: { readonly radius: number; readonly hue: string },
): void {
  g.globalAlpha = 0.22;
  g.fillStyle = colour(hue);
  g.beginPath();
  g.arc(x, y, radius, 0, 2 * Math.PI);
  g.fill();
  g.globalAlpha = 1;
}

function paintTrail(
  g: Pen,
  c: NumberedCourse,
  way: Route,
  { share, w }: { readonly share: number; readonly w: Sight },
): void {
  inDiagram(g, w);
  const back = c.look.trail / way.length;
  const steps = 6;
  g.lineCap = 'round';
  g.strokeStyle = colour(c.look.line);
  g.lineWidth = c.lit ? 6 : 4;
  for (let i = 0; i < steps; i++) {
    const a = share - (back * (i + 1)) / steps;
    const b = share - (back * i) / steps;
    if (b <= 0) break;
    const [x0, y0] = along(way, Math.max(a, 0));
    const [x1, y1] = along(way, b);
    g.globalAlpha = 0.5 * (1 - i / steps);
    g.beginPath();
    g.moveTo(x0, y0);
    g.lineTo(x1, y1);
    g.stroke();
  }
  g.globalAlpha = 1;
  g.setTransform(1, 0, 0, 1, 0, 0);
}
