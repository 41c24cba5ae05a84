import type { NodeField } from '../../../../protocol/overview.ts';
import { CELL, CELL_BYTES, NODE_STATES } from '../../../../protocol/overview.ts';
import type { Fate } from '../../../base/graph/walk.ts';
import { colour } from '../../../base/kit/colours.ts';
import { shortName } from '../../../base/kit/shortName.ts';
import type { Glyph, Square } from './paintGlyph.ts';
import { paintGlyph } from './paintGlyph.ts';
import type { ZoneGrid } from './ZoneGrid.ts';

/** Pitches from which a node shows a dot for each Pod, and its name, px. */
export const DOTS_PITCH = 24;
const NAMED_PITCH = 80;
const URGENT_PX = 8;

/** Classes of Pods that decide the glyph of their node, the most urgent first. */
const URGENT = ['failed', 'waiting', 'progress'] as const;
const CLASSES = [...URGENT, 'leaving', 'unknown', 'good', 'finished'] as const;

/** Everything that decides what the canvas shows. */
export interface Painting {
  readonly field: NodeField;
  readonly names: readonly string[];
  readonly grid: ZoneGrid;
  /** Is defined while the scheduler's table is played on the map. */
  readonly fateOf: ((node: string) => Fate) | undefined;
  /** The visible part of the grid, px. */
  readonly top: number;
  readonly height: number;
}

/** Returns the state of a node of the field. */
export function stateAt({ cells }: NodeField, node: number) {
  return NODE_STATES[cells[node * CELL_BYTES + CELL.state]!]!;
}

/** Returns the number of Pods on a node of the field. */
export function podsAt({ cells }: NodeField, node: number): number {
  return CLASSES.reduce((sum, c) => sum + cells[node * CELL_BYTES + CELL[c]]!, 0);
}

function nodeGlyph(field: NodeField, node: number): Glyph {
  const has = (part: keyof typeof CELL): boolean =>
    field.cells[node * CELL_BYTES + CELL[part]]! > 0;
  const state = stateAt(field, node);
  if (state !== 'ready') return state;
  if (field.highlight?.of === 'placement' && has('primary')) return 'primary';
  const urgent = URGENT.find(has);
  if (urgent) return urgent;
  if (!field.highlight) return has('leaving') ? 'leaving' : 'good';
  if (has('primary')) return 'primary';
  return has('secondary') ? 'secondary' : 'faded';
}

function podGlyphs({ cells, highlight }: NodeField, node: number): readonly Glyph[] {
  const count = (part: keyof typeof CELL): number => cells[node * CELL_BYTES + CELL[part]]!;
  const glyphs: Glyph[] = [];
  const add = (glyph: Glyph, n: number): void => {
    for (let i = 0; i < n; i++) glyphs.push(glyph);
  };
  for (const c of CLASSES) {
    if (c === 'good' && NODE_STATES[count('state')] === 'off') add('faded', count(c));
    else if (c !== 'good' || !highlight) add(c, count(c));
    else if (highlight.of === 'placement') {
      add(count('primary') ? 'primary' : count('secondary') ? 'secondary' : 'faded', count(c));
    } else {
      add('primary', count('primary'));
      add('secondary', count('secondary'));
      add('faded', count(c) - count('primary') - count('secondary'));
    }
  }
  return glyphs;
}

function paintTile(
  g: CanvasRenderingContext2D,
  { field, names, grid }: Painting,
  node: number,
  { x, y, size }: Square,
): void {
  const state = stateAt(field, node);
  const edge = { ready: 'line-2', cordoned: 'ink-2', off: 'ink-3', notReady: 'fail' }[state];
  g.globalAlpha = 1;
  g.fillStyle = colour(state === 'ready' ? 'panel' : 'sunken');
  g.strokeStyle = colour(edge);
  g.setLineDash(state === 'off' || state === 'notReady' ? [3, 2] : []);
  g.beginPath();
  g.roundRect(x + 0.5, y + 0.5, size - 1, size - 1, size / 14);
  g.fill();
  g.stroke();
  g.setLineDash([]);
  const margin = Math.round(size / 12);
  const head = grid.pitch < NAMED_PITCH ? 0 : 18;
  if (head > 0) {
    g.fillStyle = colour(state === 'notReady' ? 'fail' : 'ink-1');
    g.fillText(shortName(names[node]!, Math.floor(size / 7)), x + margin, y + margin + 10);
  }
  const glyphs = podGlyphs(field, node);
  const room = size - 2 * margin + 1;
  let step = Math.floor((room - head) / 6);
  while (step > 2 && Math.floor(room / step) * Math.floor((room - head) / step) < glyphs.length)
    step--;
  const across = Math.floor(room / step);
  const left = x + margin + Math.floor((room - across * step) / 2);
  glyphs.slice(0, across * Math.floor((room - head) / step)).forEach((glyph, i) => {
    paintGlyph(g, glyph, {
      x: left + (i % across) * step,
      y: y + margin + head + Math.floor(i / across) * step,
      size: step - Math.ceil(step / 6),
    });
  });
  // The most urgent Pod comes first. Among tiny dots it is drawn larger.
  const urgent = URGENT.find((c) => c === glyphs[0]);
  if (!urgent || step > URGENT_PX / 2) return;
  g.clearRect(left, y + margin + head, URGENT_PX + 1, URGENT_PX + 1);
  paintGlyph(g, urgent, { x: left, y: y + margin + head, size: URGENT_PX });
}

function paintFate(g: CanvasRenderingContext2D, { state, share }: Fate, at: Square): void {
  if (state === 'in') {
    g.globalAlpha = 0.4 + 0.6 * share;
    g.fillStyle = colour('ok');
    g.fillRect(at.x, at.y, at.size, at.size);
  } else paintGlyph(g, ({ leaves: 'failed', out: 'faded', best: 'primary' } as const)[state], at);
}

function isUnchanged(a: Uint8Array, b: Uint8Array, node: number): boolean {
  for (let i = node * CELL_BYTES; i < (node + 1) * CELL_BYTES; i++) if (a[i] !== b[i]) return false;
  return true;
}

/** Paints the visible nodes. When only cells differ from the painting `before`, it paints only those. */
export function paintField(
  g: CanvasRenderingContext2D,
  painting: Painting,
  before: Painting | undefined,
): void {
  const { field, names, grid, fateOf, top, height } = painting;
  const isPartial =
    before !== undefined &&
    before.field.highlight?.of === field.highlight?.of &&
    (['names', 'grid', 'fateOf', 'top'] as const).every((k) => before[k] === painting[k]);
  const { pitch, size } = grid;
  g.setTransform(devicePixelRatio, 0, 0, devicePixelRatio, 0, 0);
  if (!isPartial) g.clearRect(0, 0, g.canvas.width / devicePixelRatio, height);
  if (pitch >= NAMED_PITCH) g.font = '600 12px "Kubarium Sans", sans-serif';
  for (let node = 0; node < names.length; node++) {
    if (isPartial && isUnchanged(before.field.cells, field.cells, node)) continue;
    const [x, y] = grid.place(node);
    if (y + pitch < top || y > top + height) continue;
    const at = { x, y: y - top, size };
    if (isPartial) g.clearRect(x, at.y, pitch, pitch);
    if (fateOf) paintFate(g, fateOf(names[node]!), at);
    else if (pitch >= DOTS_PITCH) paintTile(g, painting, node, at);
    else paintGlyph(g, nodeGlyph(field, node), at);
  }
}
