import type { Point } from '../../../base/kit/geometry.ts';

/** Space between two zones, px. */
export const ZONE_GAP = 16;

/** Edges of a node's square with its gap when zoomed in, px. */
const PITCHES = [18, 44, 92];
const PITCH_MIN = 6;

/** Places nodes, numbered zone by zone, in one block of rows for each zone. */
export class ZoneGrid {
  /** Edge of a node's square with its gap, px. */
  readonly pitch: number;
  readonly height: number;
  readonly zoomMax: number;
  readonly #counts: readonly number[];
  readonly #columns: number;
  /** Distance between the left edges of two zones, px. */
  readonly #stride: number;

  /** `counts` are the nodes of each zone. At zoom 0 the squares are as large as the room allows. */
  constructor(counts: readonly number[], width: number, height: number, zoom: number) {
    this.#counts = counts;
    this.#stride = Math.floor((width + ZONE_GAP) / counts.length);
    const columnsAt = (pitch: number): number =>
      Math.max(1, Math.floor((this.#stride - ZONE_GAP) / pitch));
    const heightAt = (pitch: number): number =>
      Math.ceil(Math.max(...counts) / columnsAt(pitch)) * pitch;
    let fit = PITCHES.at(-1)!;
    while (fit > PITCH_MIN && heightAt(fit) > height) fit--;
    const pitches = [fit, ...PITCHES.filter((p) => p > 1.25 * fit)];
    this.zoomMax = pitches.length - 1;
    const least = pitches[Math.min(zoom, this.zoomMax)]!;
    this.#columns = columnsAt(least);
    // Zoomed squares grow to fill their zone's width.
    this.pitch =
      zoom === 0 ? fit : Math.max(least, Math.floor((this.#stride - ZONE_GAP) / this.#columns));
    this.height = Math.ceil(Math.max(...counts) / this.#columns) * this.pitch;
  }

  /** Edge of a node's square without its gap, px. */
  get size(): number {
    return this.pitch - Math.min(Math.ceil(this.pitch / 7.5), 4);
  }

  /** Returns the top left corner of a node. */
  place(node: number): Point {
    const { zone, column, row } = this.#locate(node);
    return [zone * this.#stride + column * this.pitch, row * this.pitch];
  }

  /** Returns the node at a point, if there is one. */
  at([x, y]: Point): number | undefined {
    const column = Math.floor((x % this.#stride) / this.pitch);
    return this.#node(Math.floor(x / this.#stride), column, Math.floor(y / this.pitch));
  }

  /** Returns a node's neighbour, across the borders of zones; at an edge the node itself. */
  neighbour(node: number, dx: number, dy: number): number {
    const { zone, column, row } = this.#locate(node);
    const across = zone * this.#columns + column + dx;
    return this.#node(Math.floor(across / this.#columns), across % this.#columns, row + dy) ?? node;
  }

  #locate(node: number) {
    let zone = 0;
    let rest = node;
    while (zone < this.#counts.length - 1 && rest >= this.#counts[zone]!)
      rest -= this.#counts[zone++]!;
    return { zone, column: rest % this.#columns, row: Math.floor(rest / this.#columns) };
  }

  #node(zone: number, column: number, row: number): number | undefined {
    const own = row * this.#columns + column;
    if (row < 0 || column < 0 || column >= this.#columns || own >= (this.#counts[zone] ?? 0))
      return undefined;
    return this.#counts.slice(0, zone).reduce((sum, n) => sum + n, own);
  }
}
