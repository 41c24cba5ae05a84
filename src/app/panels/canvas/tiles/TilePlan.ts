import type { PodRow } from '../../../../protocol/rows.ts';
import type { Layout, MachineRect } from '../../../base/graph/layout.ts';
import { podMark } from '../../../base/graph/podMark.ts';
import { TILE_PX, tileAt } from '../../../base/graph/tiles.ts';
import type { MarkName } from '../../../base/kit/marks.ts';
import { tilesOn } from '../usePods.ts';
import type { Sheet, Stamp } from './ToStamper.ts';

const MARK_PX = 16;
const NONE: readonly PodRow[] = [];

const markOf = (p: PodRow | undefined): MarkName | undefined => p && podMark(p);

/** The diagram's viewport in its panel. */
export interface View {
  readonly x: number;
  readonly y: number;
  readonly zoom: number;
}

/** Computes the marks on small racks and their positions; for a changed rack, only new ones. */
export class TilePlan {
  readonly #l: Layout;
  #view: View = { x: 0, y: 0, zoom: 0 };
  /** Device pixels per diagram pixel. */
  #k = 1;
  #width = 0;
  #height = 0;
  readonly #known = new Map<string, readonly PodRow[]>();

  constructor(l: Layout) {
    this.#l = l;
  }

  /** Returns all marks for a new viewport or size. */
  all(v: View, ratio: number, width: number, height: number): Sheet {
    this.#view = { x: v.x * ratio, y: v.y * ratio, zoom: v.zoom };
    this.#k = v.zoom * ratio;
    this.#width = width;
    this.#height = height;
    this.#known.clear();
    const stamps = [...this.#l.places.keys()].flatMap((name) => this.machine(name));
    const edge = Math.floor(TILE_PX * this.#k);
    return { width, height, edge, size: MARK_PX * this.#k, stamps };
  }

  /** Returns the marks of one machine that changed. */
  machine(name: string): readonly Stamp[] {
    const p = this.#l.places.get(name);
    if (!p || p.controlPlane || !this.#inSight(p)) return [];
    const was = this.#known.get(name) ?? NONE;
    const is = tilesOn(name);
    this.#known.set(name, is);
    const stamps: Stamp[] = [];
    for (let i = 0; i < Math.max(was.length, is.length); i++) {
      if (was[i] === is[i]) continue;
      const mark = markOf(is[i]);
      if (markOf(was[i]) !== mark) stamps.push({ ...this.#at(p, i), mark });
    }
    return stamps;
  }

  #inSight(p: MachineRect): boolean {
    const left = p.x * this.#k + this.#view.x;
    const top = p.y * this.#k + this.#view.y;
    const [right, bottom] = [left + p.w * this.#k, top + p.h * this.#k];
    return left < this.#width && top < this.#height && right > 0 && bottom > 0;
  }

  #at(p: MachineRect, n: number): { readonly x: number; readonly y: number } {
    const [x, y] = tileAt(p, n);
    const edge = Math.floor(TILE_PX * this.#k);
    return {
      x: Math.round(x * this.#k + this.#view.x - edge / 2),
      y: Math.round(y * this.#k + this.#view.y - edge / 2),
    };
  }
}
