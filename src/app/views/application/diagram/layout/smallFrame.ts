import type { AppEntrance, AppService, AppWorkload } from '../../../../../protocol/application.ts';
import { parseKey } from '../../../../../protocol/keys.ts';
import type { Point, Rect } from '../../../../base/kit/geometry.ts';
import { podMark } from '../../../../base/graph/podMark.ts';
import { gateKey } from '../../Places.ts';
import { workloadThing } from './cards.ts';
import { entranceThing } from './entrances.ts';
import { type Cell, rowsOf } from './grid.ts';
import { serviceThing } from './pills.ts';
import {
  FRAME_PADDING,
  leftPort,
  rightPort,
  SMALL_H,
  toneOf,
  type Column,
  type Sheet,
} from './Sheet.ts';
import { drawShelf, shelfItems, kindName } from './shelf.ts';
import { drawStandIn } from './standIns.ts';
import { type Span, span, widthOf, wrap } from './text.ts';
import { isTroubled } from './tiles.ts';
import type { Unit } from './units.ts';

const TOP = 47;
const DISC = 22;
/** The chip and the paddings of a small card. */
export const BESIDE_NAME = 48;
const MARKS_MAX = 5;
/** The room between two rows, and between two cards of a unit. */
const ROW_GAP = 20;
const CARD_GAP = 6;
/** The distance between the discs of a card. */
const DISC_PITCH = DISC + 2;
const MARK_W = 15;
/** The paddings beside a card's marks, together. */
const BESIDE_MARKS = 22;
/** The least width of a shelf's item with its gap, and that gap. */
const ITEM = { pitch: 230, gap: 12 };

/** Returns the marks of a workload's Pods, troubled ones first if not all fit. */
function podLine(sheet: Sheet, w: AppWorkload, width: number): Span[] {
  const count = span(` × ${w.pods.length}`, 'dim');
  const fit = (beside: Span): number =>
    Math.min(MARKS_MAX, Math.floor((width - widthOf(beside)) / MARK_W));
  const marks = (pods: AppWorkload['pods']): Span[] =>
    pods.map((pod) =>
      span(
        podMark(pod),
        sheet.setting.draft?.created.has(pod.key) && !isTroubled(pod) ? 'dotted' : 'mark',
      ),
    );
  if (w.pods.length === 0)
    return [span(w.kind === 'CronJob' ? w.kind : sheet.setting.t('noPods'), 'dim')];
  const isAssumed = w.kind === 'Job' && w.isPlayed && w.ready > 0;
  const name = isAssumed ? sheet.setting.t('assumed') : w.kind;
  const kind = span(w.kind === 'Deployment' ? '' : ` ${name}`, 'dim');
  if (w.pods.length <= fit(kind)) return [...marks(w.pods), kind];
  if (w.pods.length <= fit(span('', 'dim'))) return marks(w.pods);
  const weight = (pod: AppWorkload['pods'][number]): number =>
    isTroubled(pod) ? 0 : pod.class === 'good' ? 2 : 1;
  return [...marks(w.pods.toSorted((a, b) => weight(a) - weight(b)).slice(0, fit(count))), count];
}

function drawSmallCard(
  sheet: Sheet,
  w: AppWorkload,
  column: Column,
  at: { y: number; services: readonly AppService[] },
): Rect {
  const others = at.services.filter((s) => s.name !== w.name);
  const named = others.map((s) => [span('Service ', 'dim'), span(s.name, 'plain')]);
  const text = wrap([[span(w.name, 'label')], ...named], column.w - BESIDE_NAME);
  const aside = wrap([podLine(sheet, w, column.w - BESIDE_MARKS)], column.w - BESIDE_MARKS);
  const h = Math.max(SMALL_H, text.h + 33, at.services.length * DISC_PITCH + 18);
  const box = { x: column.x, y: at.y, w: column.w, h };
  sheet.put({
    ...workloadThing(sheet, w),
    shape: 'small',
    look: w.ingress || w.egress ? 'fenced' : '',
    tone: toneOf(sheet.findingsAt(w.key)),
    column: column.index,
    box,
    text,
    aside,
  });
  const inside = [...w.pods.map((pod) => pod.key), gateKey(w.key, 'egress'), w.gauge?.key ?? ''];
  for (const key of inside) sheet.boxes.set(key, box);
  sheet.boxes.set(gateKey(w.key, 'ingress'), {
    x: box.x - DISC / 2,
    y: box.y + (SMALL_H - DISC) / 2,
    w: DISC,
    h: DISC,
  });
  sheet.outs.set(w.key, rightPort(column, box.x + box.w, box.y + SMALL_H / 2));
  return box;
}

/** Draws a Service as a disc on the edge of its first card, with a wire to its other cards. */
function drawDisc(
  sheet: Sheet,
  s: AppService,
  column: Column,
  on: { y: number; cards: Map<AppWorkload, Rect> },
) {
  const box = { x: column.x - DISC / 2, y: on.y - DISC / 2, w: DISC, h: DISC };
  const [[first] = []] = on.cards;
  sheet.put({
    ...serviceThing(sheet, s),
    shape: 'disc',
    box,
    column: column.index,
    within: first?.key,
  });
  sheet.ins.set(s.key, leftPort(column, box.x, on.y));
  for (const [w, card] of on.cards) {
    if (!s.workloads.includes(w.key) && !sheet.setting.reached) continue;
    const [x, y] = [column.x - 7, w === first ? on.y : card.y + SMALL_H / 2];
    const points: Point[] = [
      [x, on.y],
      [x, y],
      [column.x, y],
    ];
    if (w !== first && s.workloads.includes(w.key))
      sheet.wires.push({ id: `${s.key}>${w.key}`, points, look: 'solid' });
    for (const { key } of [w, ...w.pods])
      sheet.ways.set(`${s.key}>${key}`, [...points, [column.x + 24, y]]);
    sheet.links.push([s.key, w.key]);
  }
}

function drawLone(sheet: Sheet, o: AppService | AppEntrance, column: Column, y: number): number {
  const isEntrance = 'routes' in o;
  const thing = isEntrance ? entranceThing(sheet, o) : serviceThing(sheet, o);
  const kind = isEntrance ? 'Ingress' : o.uid ? 'Service' : sheet.absenceOf('Service');
  const text = wrap([[span(o.name, 'label')], [span(kind, 'dim')]], column.w - BESIDE_NAME - 2);
  const box = { x: column.x, y, w: column.w, h: Math.max(SMALL_H, text.h + 14) };
  sheet.put({ ...thing, look: `${thing.look} little`, box, text, column: column.index });
  sheet.ins.set(o.key, leftPort(column, box.x, y + SMALL_H / 2));
  sheet.outs.set(o.key, rightPort(column, box.x + box.w, y + SMALL_H / 2));
  return y + box.h;
}

function drawUnit(sheet: Sheet, unit: Unit, column: Column, top: number): number {
  const [key] = unit.standIns;
  const entrance = sheet.ns.entrances.find((e) => e.key === key);
  if (entrance) return drawLone(sheet, entrance, column, top);
  if (key) return drawStandIn(sheet, key, column, top);
  if (unit.workloads.length === 0) return drawLone(sheet, unit.services[0]!, column, top);
  const cards = new Map<AppWorkload, Rect>();
  let y = top;
  for (const w of unit.workloads) {
    const box = drawSmallCard(sheet, w, column, {
      y: sheet.held(w.key, y),
      services: cards.size === 0 ? unit.services : [],
    });
    cards.set(w, box);
    y = box.y + box.h + CARD_GAP;
  }
  unit.services.forEach((s, i) =>
    drawDisc(sheet, s, column, { y: top + SMALL_H / 2 + i * DISC_PITCH, cards }),
  );
  return y - CARD_GAP;
}

/** Draws the count of the shelf's items, and below it the items if they are shown. */
function drawCount(sheet: Sheet, top: number): number {
  const { t, shelves = [] } = sheet.setting;
  const items = shelfItems(sheet, sheet.ns.workloads, true);
  if (items.length === 0) return top;
  const existing = sheet.ns.shelf.filter(({ key }) => items.some((item) => item.key === key));
  const counts = [...new Set(existing.map((item) => item.kind))].map(
    (kind) => `${kindName(kind)} ${existing.filter((i) => i.kind === kind).length}`,
  );
  const missing = items.filter(
    ({ key }) =>
      !sheet.vacant.has(key) &&
      !existing.some((item) => item.key === key) &&
      !sheet.ns.unknownKinds?.includes(parseKey(key).kind),
  ).length;
  if (missing > 0) counts.push(t('shelf.missing', { n: missing }));
  if (counts.length === 0) return top;
  const isShown = shelves.includes(sheet.ns.name);
  const verb = t(isShown ? 'shelf.hide' : 'shelf.show');
  const x = sheet.indent || sheet.left + FRAME_PADDING;
  const width = Math.min(sheet.width, sheet.setting.width) - x - FRAME_PADDING;
  const text = wrap([[span(`${counts.join(' · ')}  `, 'dim'), span(verb, 'link')]], width);
  const box = { x: x + width - text.w, y: top + 18, w: text.w, h: text.h + 8 };
  const label = `${counts.join(', ')}, ${verb}`;
  sheet.put({ id: `${sheet.ns.name}#shelf`, shape: 'note', box, text, label, column: 0 });
  sheet.blocks.push(box);
  const across = Math.max(1, Math.floor((width + ITEM.gap) / ITEM.pitch));
  const pitch = Math.floor((width + ITEM.gap) / across);
  const columns = Array.from({ length: across }, (_, index) => ({
    index,
    x: x + index * pitch,
    w: pitch - ITEM.gap,
    before: [],
    after: [],
  }));
  if (isShown) return drawShelf(sheet, items, [], { columns, top: box.y + box.h - 8, indent: 0 });
  for (const item of items) sheet.boxes.set(item.key, box);
  return box.y + box.h - 10;
}

/** Draws a Namespace with small cards. An entrance is a unit with its key as the only stand-in. */
export function drawSmall(sheet: Sheet, cells: readonly Cell[], columns: readonly Column[]): void {
  sheet.streets.push(TOP - 8);
  let y = Math.max(TOP, sheet.drop) - ROW_GAP;
  for (const row of rowsOf(cells)) {
    const top = sheet.held(`row ${row[0]!.row}`, y + ROW_GAP);
    for (const { unit, column: index } of row) {
      const column = columns[index]!;
      const end = drawUnit(sheet, unit, column, top);
      sheet.blocks.push({ x: column.x - DISC / 2, y: top, w: column.w + DISC / 2, h: end - top });
      y = Math.max(y, end);
    }
    sheet.streets.push(y + 10, y + 5, y + 15);
  }
  y = sheet.cardsEnd = sheet.held('cards', y);
  sheet.height = drawCount(sheet, y) + ROW_GAP;
}
