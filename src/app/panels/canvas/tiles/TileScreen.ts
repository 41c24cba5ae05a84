import type { Layout } from '../../../base/graph/layout.ts';
import { Timer } from '../../../base/kit/Timer.ts';
import { pageClock } from '../../../base/kit/pageClock.ts';
import { allColours } from '../../../base/kit/paintMark.ts';
import type { Drawing } from '../drawOn.ts';
import { drawOn } from '../drawOn.ts';
import { Stamper } from './Stamper.ts';
import type { View } from './TilePlan.ts';
import { TilePlan } from './TilePlan.ts';
import type { Stamp, ToStamper } from './ToStamper.ts';

/** Time after the last movement at which the picture counts as still, ms. */
const REST_MS = 250;

/**
 * Draws marks on two canvases, one of them visible. While the picture moves, the page draws all
 * marks; once it is still, a worker draws, so that changes cost the page almost nothing.
 */
export class TileScreen {
  readonly #near: HTMLCanvasElement;
  readonly #far: HTMLCanvasElement;
  readonly #view: () => View;
  readonly #plan: TilePlan;
  readonly #stamper = new Stamper();
  readonly #drawing: Drawing;
  readonly #changed = new Set<string>();
  #worker: Worker | undefined;
  readonly #timer = new Timer(pageClock);
  /** Number of the last sheet sent to the worker; 0 when that sheet is for another view. */
  #sheet = 0;
  #count = 0;

  constructor(near: HTMLCanvasElement, far: HTMLCanvasElement, l: Layout, view: () => View) {
    this.#near = near;
    this.#far = far;
    this.#view = view;
    this.#plan = new TilePlan(l);
    this.#drawing = drawOn(near, (g) => {
      this.#sheet = 0;
      this.#stamper.begin(g, this.#all());
      this.#show(near, far);
      this.#timer.set(() => this.#rest(), REST_MS);
      return false;
    });
  }

  end(): void {
    this.#timer.clear();
    this.#drawing.end();
    this.#worker?.terminate();
  }

  /** Redraws after the picture has moved. */
  move(): void {
    this.#drawing.renew();
  }

  /** Schedules a redraw of a machine whose Pods have changed. */
  change(name: string): void {
    if (this.#changed.size === 0) queueMicrotask(() => this.#write());
    this.#changed.add(name);
  }

  #write(): void {
    const stamps = [...this.#changed].flatMap((name) => this.#plan.machine(name));
    this.#changed.clear();
    if (stamps.length === 0) return;
    if (this.#sheet > 0) this.#post({ say: 'stamps', stamps });
    if (this.#near.style.visibility === '') this.#draw(stamps);
  }

  #draw(stamps: readonly Stamp[]): void {
    this.#stamper.stamp(this.#near.getContext('2d')!, stamps);
  }

  #all() {
    const { width, height } = this.#near;
    return this.#plan.all(this.#view(), window.devicePixelRatio, width, height);
  }

  #start(): void {
    this.#worker = new Worker(new URL('./stampWorker.ts', import.meta.url), { type: 'module' });
    this.#worker.onmessage = ({ data }: MessageEvent<number>) => {
      if (data === this.#sheet) this.#show(this.#far, this.#near);
    };
    const canvas = this.#far.transferControlToOffscreen();
    this.#post({ say: 'canvas', canvas }, [canvas]);
  }

  #rest(): void {
    if (!this.#worker) this.#start();
    this.#sheet = ++this.#count;
    const sheet = this.#all();
    this.#post({ say: 'sheet', n: this.#sheet, sheet, colours: allColours() });
  }

  #show(one: HTMLCanvasElement, other: HTMLCanvasElement): void {
    one.style.visibility = '';
    other.style.visibility = 'hidden';
  }

  #post(m: ToStamper, transfer: Transferable[] = []): void {
    this.#worker?.postMessage(m, transfer);
  }
}
