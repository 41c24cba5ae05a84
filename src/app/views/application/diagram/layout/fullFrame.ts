import type { AppWorkload } from '../../../../../protocol/application.ts';
import type { Point } from '../../../../base/kit/geometry.ts';
import { type Card, drawCard, LONE_POD_WIRE } from './cards.ts';
import { drawEntrances, drawEntrancesBeside } from './entrances.ts';
import { drawFence, FENCE_GAP, platesHeight, platesOf, plateX } from './fences.ts';
import { type Cell, rowsOf } from './grid.ts';
import { drawLooseEnds } from './looseEnds.ts';
import { CALL_NOTE, cardOffset, drawPills, noteOf, RADIUS, type Trunk } from './pills.ts';
import { drawStraightShelf } from './straightShelf.ts';
import { drawElsewhere, drawSockets, drawTrunk } from './plugs.ts';
import { LANE, leftPort, rightPort, type Column, type Sheet, verticalPort } from './Sheet.ts';
import { drawOwnShelf, drawShelf, shelfItems, TETHER_X, type User } from './shelf.ts';
import { isOpenToOutside, type Unit } from './units.ts';

/** The room above a card for its − and +, or the bar of its rollout. */
const ABOVE_CARD = 40;
const TOP = 40;
export const GUTTER = 30;
/** What a flat frame saves of that room. */
const FLAT_SAVES = 6;
/** The room above a Pod that has no card. */
const ABOVE_POD = 14;
/** Cards of a row line up if their tops differ by at most this. */
const LINE_UP_MAX = 110;
/** The distance between the tethers of a card. */
const TETHER_PITCH = 12;
/** The room below a Service without cards: before what it leads to outside, or for its loose end. */
const BELOW_PILL = { outside: 14, dangling: 32 };
/** The height of an entrance with one path, and of the wires below it. */
const ENTRANCE_ROOM = { usual: 88, flat: 56 };
/** The height of a Service with one port, with its note and its selector. */
const SERVICE_ROOM = { usual: 100, flat: 88 };
const BELOW_SHELF = { usual: 15, terse: 10 };
const LANES_BETWEEN_ROWS = 3;

/** How the cells of a frame are drawn. */
export interface FullPlan {
  readonly cells: readonly Cell[];
  readonly columns: readonly Column[];
  /** The tiles that each card keeps room for. */
  readonly kept: number;
  /** There is one column: calls arrive from above, and each card has its own shelf. */
  readonly isSingle: boolean;
  /** The shelf also has the items that no card uses. */
  readonly isWhole: boolean;
  readonly isFlat: boolean;
  readonly omitsKeys?: boolean;
  readonly isTerse?: boolean;
  /** The shelf is a list right below the card, as in a single column. */
  readonly listsShelf?: boolean;
  /** A unit in a column of twice the width: its card is beside its Service, or its two cards are side by side. */
  readonly pair?: Unit | undefined;
  /** Where the first cards leave room for an entrance and a Service. It is `beside` the card of a pair. */
  readonly leavesRoom?: 'above' | 'beside' | undefined;
}

interface Started {
  readonly unit: Unit;
  readonly column: Column;
  readonly trunks: readonly Trunk[];
  /** The lower edge of the pills. */
  readonly end: number;
  readonly isClient?: boolean;
}

/**
 * Returns whether a unit is a lone Pod that only calls a Service. It stands level with the Services, and at the left
 * of its column, so that a request has a long, straight wire.
 */
function isClient({ united, setting }: Sheet, { services, workloads: [own] }: Unit): boolean {
  const w = united.workloads.find(({ key }) => key === own?.key);
  if (w?.kind !== 'Pod' || services.length > 0 || w.uses.length > 0) return false;
  return !w.ingress && !w.egress && setting.settled.some(({ from }) => from === w.key);
}

function platesIn(sheet: Sheet, { column, trunks }: Started, w: AppWorkload) {
  return platesOf(sheet, w, column.x + column.w - plateX(column, trunks));
}

function headroom(sheet: Sheet, cell: Started, w: AppWorkload): number {
  const plates = platesHeight(platesIn(sheet, cell, w));
  if (plates > 0) return plates + 6;
  // A still card has no − and +.
  const hasNothingAbove = sheet.setting.isFixed && w.pods.every(({ updated }) => updated);
  if (w.kind === 'Pod' || hasNothingAbove) return ABOVE_POD;
  return sheet.isFlat ? ABOVE_CARD - FLAT_SAVES : ABOVE_CARD;
}

function addCallers(sheet: Sheet, { workload, box, seats, first }: Card, column: Column): void {
  const right = box.x + box.w;
  const pods = seats.map((seat) => [seat.pod.key, [right, seat.y] as Point] as const);
  sheet.outs.set(workload.key, rightPort(column, right, first));
  for (const { pod, box: tile, y } of seats) {
    // The box of a Pod includes its socket.
    const { x } = sheet.boxes.get(pod.key) ?? tile;
    sheet.podIns.set(pod.key, leftPort(column, x, y));
  }
  sheet.callers.set(workload.key, { pods, bus: workload.egress ? right + 5 : column.after[0]! });
}

function userOf(card: Card, column: Column, free: number, isLast: boolean): User {
  const { box, workload } = card;
  const port = (n: number) => {
    const x = column.x + cardOffset(column) + TETHER_X;
    const start: Point = [
      Math.max(x, box.x + 16) + ((n * TETHER_PITCH) % (box.w - 2 * TETHER_X)),
      box.y + box.h,
    ];
    const down = verticalPort(start, free + LANE, column.after);
    if (isLast) return down;
    return {
      stub: [...down.stub, [column.x + column.w + 2, free + LANE] as Point],
      lanes: column.after,
    };
  };
  return { workload, column: column.index, port, box, free: free + LANE };
}

/** Draws the cards of a unit, the first at `top`. Returns their lower edge. */
function drawCards(sheet: Sheet, cell: Started, top: number, plan: FullPlan) {
  const { unit, column, trunks } = cell;
  const offset = cardOffset(column, unit);
  const x = column.x + (cell.isClient ? 0 : offset);
  const w = column.w - 10 - offset;
  const users: User[] = [];
  let end = cell.end;
  const cards = unit.workloads.map((workload, i) => {
    const plates = platesIn(sheet, cell, workload);
    const least = i === 0 ? top : end + 8 + headroom(sheet, cell, workload);
    const y = sheet.held(workload.key, least);
    // The labels of a fence have the place of a rollout's bar, so the card gives up one tile for it.
    const yields = plates.length > 0 && workload.pods.some((pod) => pod.version);
    const own = yields ? y + ABOVE_CARD : y;
    const lowest = sheet.setting.isFixed ? sheet.held(`${workload.key} card`, own) : own;
    const at = { x, y: lowest, w, column: column.index };
    const kept = unit.workloads.length > 1 ? Math.min(plan.kept, 3) : plan.kept;
    const card = drawCard(sheet, workload, at, yields ? kept - 1 : kept);
    drawFence(sheet, card, plates, { column, trunks, top: y - platesHeight(plates) });
    drawSockets(sheet, card, trunks);
    addCallers(sheet, card, column);
    end = card.end + (plates.length > 0 ? FENCE_GAP + 2 : 0);
    if (plan.isSingle || plan.listsShelf) end = drawOwnShelf(sheet, card, end);
    users.push(userOf(card, column, end, i === unit.workloads.length - 1));
    return card;
  });
  for (const trunk of sheet.setting.brevity?.endsAt ? [] : trunks) {
    drawTrunk(sheet, trunk, cards, cell.end);
    if (cards.length > 0) continue;
    const isOutside = trunk.service.elsewhere.length > 0;
    end = isOutside
      ? drawElsewhere(sheet, trunk, { x, y: end + BELOW_PILL.outside, w })
      : end + BELOW_PILL.dangling;
  }
  return { end, users };
}

/** Returns the half of a pair's column. */
function halfOf(column: Column, i: number): Column {
  const w = (column.w - GUTTER) / 2;
  return { ...column, x: column.x + i * (w + GUTTER), w };
}

/** Draws the cards of a pair. The last is in the right half, and its wire leaves the pill's right end. */
function drawPair(sheet: Sheet, cell: Started, top: number, plan: FullPlan) {
  const halves = cell.unit.workloads.map((workload, n, all) => {
    const i = n + 2 - all.length;
    const column = halfOf(cell.column, i);
    const trunks = cell.trunks.map((t) =>
      i === 0 ? t : { ...t, x: t.x + column.x - cell.column.x, y: t.side[1], isSideways: true },
    );
    const unit = { ...cell.unit, workloads: [workload] };
    return drawCards(sheet, { unit, column, trunks, end: cell.end }, top, plan);
  });
  return {
    end: Math.max(cell.end, ...halves.map((h) => h.end)),
    users: halves.flatMap((h) => h.users),
  };
}

function drawRow(sheet: Sheet, row: readonly Cell[], top: number, plan: FullPlan) {
  const columnOf = (cell: Cell): Column => plan.columns[cell.column]!;
  const pillsColumn = (cell: Cell): Column =>
    cell.unit === plan.pair ? halfOf(columnOf(cell), 0) : columnOf(cell);
  // No call can add a note to a still, but a wire from above needs that room.
  const isCalled = row.some(({ unit }) =>
    sheet.setting.settled.some(({ service }) => service === unit.services[0]?.key),
  );
  const isFromAbove = sheet.ns.entrances.length > 0 || (plan.isSingle && isCalled);
  const least = sheet.isTerse || (sheet.setting.isFixed && !isFromAbove) ? 0 : CALL_NOTE.h;
  const notes = row.flatMap((cell) => {
    const [service] = cell.unit.services;
    return service
      ? [Math.max(least, noteOf(sheet, service, pillsColumn(cell).w).h) + CALL_NOTE.gap]
      : [];
  });
  const y = sheet.held(`pills ${row[0]!.row}`, top + Math.max(0, ...notes));
  const started = row.map((cell): Started => {
    const column = columnOf(cell);
    const pills = drawPills(sheet, cell.unit, pillsColumn(cell), { top, y });
    const isLevel = notes.length > 0 && isClient(sheet, cell.unit);
    return { unit: cell.unit, column, ...pills, isClient: isLevel };
  });
  const tops = started.map((cell) => {
    const [first] = cell.unit.workloads;
    const isBeside = cell.unit === plan.pair && cell.unit.workloads.length === 1;
    const level = plan.leavesRoom === 'beside' ? TOP : top;
    const kept = plan.leavesRoom === 'above' ? top + sheet.sized(SERVICE_ROOM) : 0;
    return first ? (isBeside ? level : Math.max(cell.end, kept)) + headroom(sheet, cell, first) : 0;
  });
  const drawn = started.map((cell, i) => {
    // Cards line up unless that takes much room, as beside a unit with several Services.
    const level = Math.max(...tops.filter((other) => other - tops[i]! <= LINE_UP_MAX));
    const draw = cell.unit === plan.pair && cell.unit.workloads[0] ? drawPair : drawCards;
    const at = cell.isClient ? y + sheet.sized(RADIUS) - LONE_POD_WIRE : level;
    const { end, users } = draw(sheet, cell, at, plan);
    // A card at the top may end above its Service, and its tethers must still drop straight.
    const { x, w } = plan.leavesRoom === 'beside' ? halfOf(cell.column, 0) : cell.column;
    sheet.blocks.push({ x, y: top, w, h: end - top });
    if (plan.leavesRoom === 'beside') sheet.blocks.push(...users.map(({ box }) => box));
    return { end, users };
  });
  return { end: Math.max(...drawn.map((d) => d.end)), users: drawn.flatMap((d) => d.users) };
}

/** Draws a Namespace: entrances, then rows of Services with their cards, then the shelf. The entrances may have a column of their own. */
export function drawFull(sheet: Sheet, plan: FullPlan, entrances?: Column): void {
  const { columns, isSingle } = plan;
  sheet.streets.push(TOP - LANE);
  const first = Math.max(TOP, sheet.drop);
  const half = plan.leavesRoom === 'beside' ? halfOf(columns[0]!, 0).w : undefined;
  let y = entrances ? first : drawEntrances(sheet, columns, first, half);
  if (plan.leavesRoom) y = Math.max(y, TOP + sheet.sized(ENTRANCE_ROOM));
  const users: User[] = [];
  // No wire passes between the rows of a single column without calls and routes, and a still gets none later.
  const { isFixed, settled } = sheet.setting;
  const { entrances: ways, gatewayApi, services } = sheet.united;
  const isUnwired =
    isFixed &&
    isSingle &&
    !settled[0] &&
    !ways[0] &&
    !gatewayApi &&
    !services.some(isOpenToOutside);
  for (const [i, row] of rowsOf(plan.cells).entries()) {
    y = sheet.held(`row ${i}`, y);
    const top = i === 0 ? y : sheet.gap(y + 2, isUnwired ? 0 : LANES_BETWEEN_ROWS);
    const band = { ...plan, top, free: i === 0 ? first : undefined };
    const below = sheet.held(`below loose ends ${i}`, drawLooseEnds(sheet, row, band));
    const drawn = drawRow(sheet, row, below, plan);
    users.push(...drawn.users);
    y = drawn.end;
  }
  if (entrances) y = Math.max(y, drawEntrancesBeside(sheet, entrances, first));
  y = sheet.cardsEnd = sheet.held('cards', y);
  if (isSingle)
    sheet.tops.forEach((port, key) => key.startsWith('Service/') && sheet.ins.set(key, port));
  const drawn = new Set(sheet.things.map((thing) => thing.key));
  const workloads = users.map((user) => user.workload);
  const items = shelfItems(sheet, workloads, plan.isWhole).filter((item) => !drawn.has(item.key));
  const wide = columns.filter((column) => column.w === Math.max(...columns.map((c) => c.w)));
  const placed = users.map((u) => ({ ...u, column: wide.findIndex((c) => c.index === u.column) }));
  const indent = users.length > 0 && !isSingle ? cardOffset(wide[0]!) : 0;
  y =
    drawStraightShelf(sheet, items, users, y) ??
    drawShelf(sheet, items, placed, { columns: wide, top: y, indent });
  sheet.streets.push(y + 7);
  sheet.height = y + BELOW_SHELF[sheet.isTerse ? 'terse' : 'usual'];
}
