import type { AppCall } from '../../../../../protocol/application.ts';
import { overlaps, type Rect } from '../../../../base/kit/geometry.ts';
import type { Setting } from './Drawing.ts';
import type { Cell } from './grid.ts';
import { nameInKey, namespaceInKey } from './keys.ts';
import { type Column, leftPort, rightPort, type Sheet, SMALL_H, toneOf } from './Sheet.ts';
import { shownCalls } from './spoken.ts';
import { rich, span, type Tone, wrap } from './text.ts';
import { unitKeys } from './units.ts';

const BESIDE_TEXT = 46;
const WIDTH_MAX = 230;
/** The room for a plug beside a loose end, and between two of them. */
const INSET = 14;
const GAP = 8;
const LANES_BELOW = 2;

/** Returns the calls of a Namespace to hosts that are no Service, one for each host. */
function looseCalls({ settled, reached }: Setting, namespace: string): readonly AppCall[] {
  const all = shownCalls({ calls: settled, reached }).filter(
    (c) => c.missing && namespaceInKey(c.from) === namespace,
  );
  return all.filter((c, i) => all.findIndex((d) => d.service === c.service) === i);
}

/** Returns calls in which a wrong host leads to what it means, so that no card moves when it is corrected. */
export function asMeant(calls: readonly AppCall[]): readonly AppCall[] {
  return calls.map((c) => (c.missing?.meant ? { ...c, service: c.missing.meant } : c));
}

/** Returns the tone of the problem with a host that is no Service. */
export function looseTone({ setting }: Sheet, { service, missing }: AppCall): Tone | undefined {
  const isAbout = ({ id, at, other }: Setting['findings'][number]): boolean =>
    id === 'name-not-resolved' && `Service/${namespaceInKey(at)}/${other}` === service;
  return missing && toneOf(setting.findings.filter(isAbout));
}

function textOf(sheet: Sheet, call: AppCall, width: number) {
  const { t } = sheet.setting;
  const state = [span(t(call.missing?.isCalled ? 'loose.missing' : 'loose.optional'), 'dim')];
  const where = rich(t('namedInShort', { where: call.namedIn }), 'dim');
  const name = span(nameInKey(call.service), 'label', looseTone(sheet, call));
  return wrap([[name], state, where], width - BESIDE_TEXT);
}

function boxOf(sheet: Sheet, call: AppCall, column: Column, y: number): Rect {
  const inset = column.w > WIDTH_MAX - 2 * INSET ? INSET : 0;
  const w = Math.min(column.w - 2 * inset, WIDTH_MAX);
  return { x: column.x + inset, y, w, h: Math.max(SMALL_H, textOf(sheet, call, w).h + 12) };
}

/** Draws a host that is no Service, and returns its lower edge. Its wire comes from the left or from the right. */
function drawLooseEnd(
  sheet: Sheet,
  call: AppCall,
  { column, y, side }: { column: Column; y: number; side: typeof leftPort },
): number {
  const { t } = sheet.setting;
  const key = call.service;
  const box = boxOf(sheet, call, column, y);
  const state = t(call.missing?.isCalled ? 'loose.missing' : 'loose.optional');
  sheet.put({
    id: `${key}#loose`,
    shape: 'item',
    look: 'outline loose',
    icon: 'unknown',
    tone: looseTone(sheet, call),
    label: `${nameInKey(key)}, ${state}, ${t('say.namedBy', { names: nameInKey(call.from) })}`,
    column: column.index,
    box,
    text: textOf(sheet, call, box.w),
  });
  sheet.boxes.set(key, box);
  sheet.ins.set(key, side(column, side === leftPort ? box.x : box.x + box.w, y + box.h / 2));
  return y + box.h;
}

interface Band {
  readonly cells: readonly Cell[];
  readonly columns: readonly Column[];
  /** The upper edge of the row, and that of the room beside the entrances above the first row. */
  readonly top: number;
  readonly free: number | undefined;
}

/**
 * Draws the loose ends of a row of cards: each above what it means, or else above the cell after its caller's.
 * Returns the row's new upper edge.
 */
export function drawLooseEnds(
  sheet: Sheet,
  row: readonly Cell[],
  { cells, columns, top, free }: Band,
): number {
  const cellOf = (key = '') => cells.find((cell) => unitKeys(cell.unit).includes(key));
  const ends = new Map<Column, number>();
  for (const call of looseCalls(sheet.setting, sheet.ns.name)) {
    const caller = cellOf(call.from);
    const next = cells.find((c) => c.row === caller?.row && c.column === caller.column + 1);
    const cell =
      caller && !cellOf(call.service) ? (cellOf(call.missing?.meant) ?? next ?? caller) : undefined;
    if (!caller || !cell || !row.includes(cell)) continue;
    const column = columns[cell.column]!;
    // Its wire needs the nearest lane before it.
    const x = Math.max(...column.before) - 1;
    const high = { ...boxOf(sheet, call, column, free ?? top), x, w: column.x + column.w - x };
    const fits =
      high.y + high.h + GAP <= top && !sheet.blocks.some((block) => overlaps(block, high));
    const y = sheet.held(call.service, fits ? high.y : (ends.get(column) ?? top) + GAP);
    const end = drawLooseEnd(sheet, call, {
      column,
      y,
      side: caller.column < cell.column ? leftPort : rightPort,
    });
    sheet.blocks.push({ x: column.x, y, w: column.w, h: end - y });
    if (!fits) ends.set(column, end);
  }
  return ends.size === 0 ? top : sheet.gap(Math.max(...ends.values()), LANES_BELOW);
}
