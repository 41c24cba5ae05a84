import type { AppNamespace } from '../../../../../protocol/application.ts';
import { clamp } from '../../../../base/kit/geometry.ts';
import { NO_CHANGES } from './Changes.ts';
import type { Setting } from './Drawing.ts';
import { entrancesWidth } from './entrances.ts';
import { type Frame, frameOf } from './Frame.ts';
import { drawFull, type FullPlan, GUTTER } from './fullFrame.ts';
import { bent, fill, inOneColumn, rank, type Ranking } from './grid.ts';
import { drawEmptiness, drawName } from './heads.ts';
import { drawLinks } from './links.ts';
import { asMeant } from './looseEnds.ts';
import { markChanges } from './marks.ts';
import { indentOf } from './pills.ts';
import { FRAME_TOP, Sheet, type Column } from './Sheet.ts';
import { TILES_MAX } from './Slots.ts';
import { span, widthOf } from './text.ts';
import { unitKeys, type Unit } from './units.ts';

/** The most cards side by side. */
export const COLUMNS_MAX = 3;

/** Widths of a column without its gutter: the least, that beside an entrance, the usual and the most. */
const FULL = { least: 190, beside: 224, usual: 250, most: 370 };
/** A slide's single column becomes flat if it is this many times as high as its room. */
const FLAT_FROM = 1.1;
/** The room for the wires between an entrance and the Services at its right. */
const ENTRANCE_GUTTER = 44;
/** The height of a GatewayClass above a frame. */
const CLASS_H = 32;
/** The room above a frame with rules for an outline, and the room above an open rule. */
const OUTLINE_ROOM = 28;
const RULE_MARGIN = 6;
/** Below this width there is one column. */
export const SINGLE_BELOW = 470;
/** What a full column needs beside the name of a lone Pod, of a card and of a pill. */
const BESIDE = { pod: 170, card: 166, pill: 142 };
/** The width in which a LoadBalancer's type and address share a line. */
const LOAD_BALANCER_W = 270;
/** The height in which a card fits below an entrance and a Service. */
const THREE_ROWS = { usual: 560, flat: 330 };

/** `isTrial` tells a plan that is only measured apart from the one that is drawn. */
type Plan = FullPlan & { readonly isTrial?: true };

/** Returns the sheet for a plan. The same plan has the same positions in all states. */
function sheetFor({ ns, setting, ...frame }: Frame, plan: Plan): Sheet {
  const sheet = new Sheet(ns, setting);
  const cells = plan.cells.map(({ unit, column, row }) => [column, row, unitKeys(unit)]);
  const isPaired = plan.pair !== undefined;
  const callers = new Set(setting.settled.map(({ from }) => from));
  sheet.held = setting.reserved.in(
    JSON.stringify([ns.name, setting.width, callers.size, { ...plan, cells, pair: isPaired }]),
  );
  sheet.versions = frame.versions;
  sheet.united = frame.united;
  for (const key of frame.vacant) sheet.vacant.add(key);
  for (const { unit, column, row } of plan.cells)
    for (const key of unitKeys(unit)) sheet.cells.set(key, { column, row });
  return sheet;
}

function columnsAt(x: number, widths: readonly number[]): Column[] {
  const lanes = (right: number): number[] => [right + 11, right + 5, right + 17];
  let left = x;
  return widths.map((w, index) => {
    const column = {
      index,
      x: left,
      w,
      before: index > 0 ? lanes(left - GUTTER) : [left - 11, left - 15],
      after: lanes(left + w),
    };
    left += w + GUTTER;
    return column;
  });
}

/** Returns the width of a full column in which no name needs a second line. */
function wantedWidth({ units, entrances }: Frame): number {
  const cards = units
    .flatMap((u) => u.workloads)
    .map((w) =>
      w.kind === 'Pod'
        ? widthOf(span(w.name, 'id')) + BESIDE.pod
        : widthOf(span(w.name, 'title')) + BESIDE.card,
    );
  const pills = units
    .flatMap((u) => u.services)
    .map((s) =>
      Math.max(
        widthOf(span(s.name, 'name')) + BESIDE.pill,
        s.type === 'LoadBalancer' ? LOAD_BALANCER_W : 0,
      ),
    );
  return clamp(Math.max(...cards, ...pills), entrances ? FULL.beside : FULL.usual, FULL.most);
}

type Grid = Pick<FullPlan, 'cells' | 'columns' | 'isFlat' | 'pair' | 'leavesRoom'>;

const isPlain = (w: Unit['workloads'][number], { settled }: Setting): boolean =>
  !w.ingress && !w.egress && !settled.some((call) => call.from === w.key);

/** Returns a Service with so many workloads, if it can be drawn sideways in two columns. */
function pairIn({ units, setting }: Frame, count: 1 | 2): Unit | undefined {
  // In a draft, the card must not move when a selector is mistyped or corrected.
  const isDrafted = !setting.isFixed && (setting.draft ?? setting.later[0]) !== undefined;
  const isPair = ({ services, workloads }: Unit): boolean =>
    services.length === 1 &&
    workloads.length === count &&
    (isDrafted || services[0]!.workloads.length === count) &&
    workloads.every((w) => isPlain(w, setting));
  return setting.reached ? undefined : units.find(isPair);
}

/** Returns the cells and columns, or undefined if the width does not suffice. */
function fullGrid(frame: Frame, ranking: Ranking, pair?: Unit): Grid | undefined {
  const more = pair ? 1 : 0;
  const fit = (w: number): number =>
    Math.min(Math.floor(frame.room / (w + GUTTER)), COLUMNS_MAX) - more;
  const wanted = wantedWidth(frame);
  const narrowest = FULL.least + (frame.setting.savesHeight ? 0 : 20);
  const needed = Math.min(ranking.cells.length + ranking.loose.length, fit(narrowest));
  const count = Math.max(1, ranking.columns, needed, fit(wanted));
  const cells = fill(ranking, count, frame.setting.cells);
  const double = cells.find((cell) => cell.unit === pair)?.column;
  if (cells.filter((cell) => cell.column === double).length > 1) return undefined;
  const extras = Array.from({ length: count }, (_, i) =>
    Math.max(0, ...cells.flatMap(({ column, unit }) => (column === i ? indentOf(unit) : []))),
  );
  const wide = count + more;
  const fixed = extras.reduce((sum, extra) => sum + extra, wide * GUTTER);
  // A single unit takes more of a frame that is otherwise empty.
  const isAlone = cells.length === 1 && !frame.setting.leavesRoom;
  const most = isAlone && !frame.gateways && !frame.entrances ? FULL.most : wanted;
  const w = Math.min(most, Math.floor((frame.room - fixed) / wide));
  if (w < FULL.least || wide > COLUMNS_MAX) return undefined;
  const widths = extras.map((extra, i) => (i === double ? 2 * w + GUTTER : w + extra));
  return { cells, columns: columnsAt(frame.x, widths), pair, isFlat: false };
}

/** Draws the Gateways and routes of a new sheet, and then the cells with this state's objects. */
function full(frame: Frame, plan: Plan): Sheet {
  const { gateways } = frame;
  const sheet = sheetFor(frame, plan);
  sheet.indent = gateways?.beside ?? 0;
  const end = gateways?.draw(sheet) ?? 0;
  sheet.drop = sheet.held('drop', sheet.indent === 0 ? end : 0);
  sheet.isFlat = plan.isFlat;
  sheet.omitsKeys = plan.omitsKeys ?? false;
  sheet.isTerse = plan.isTerse ?? false;
  sheet.kept = plan.kept;
  const last = plan.columns.at(-1)!;
  sheet.width = Math.max(sheet.width, last.x + last.w + 8);
  const cells = plan.cells.map((cell) => ({ ...cell, unit: frame.own(cell.unit) }));
  const pair = cells[plan.cells.findIndex(({ unit }) => unit === plan.pair)]?.unit;
  drawFull(sheet, { ...plan, cells, pair }, frame.entrances);
  sheet.height = sheet.held('height', Math.max(sheet.height, end));
  return sheet;
}

function single(frame: Frame, ranking: Ranking): Sheet {
  const extra = Math.max(0, ...frame.units.map((unit) => indentOf(unit)));
  const w = clamp(frame.setting.width - frame.x - 24, FULL.least + extra, FULL.most + extra);
  const columns = columnsAt(frame.x, [w]);
  const plan = { cells: inOneColumn(ranking), columns, kept: 1, isSingle: true, isWhole: true };
  const sheet = full(frame, { ...plan, isFlat: false });
  const isTooHigh = frame.setting.isFixed && sheet.height > FLAT_FROM * frame.setting.height;
  return isTooHigh ? full(frame, { ...plan, isFlat: true }) : sheet;
}

/** Returns the room above a frame for its open rule, and for the outline of what that refuses. A still picture grows instead. */
function roomForRules({ ns, setting }: Frame): number {
  const { isFixed, ruleRoom, headroom } = setting;
  const least = !isFixed && ruleRoom?.framed.includes(ns.name) ? OUTLINE_ROOM : 0;
  return Math.max(least, (headroom?.get(ns.name) ?? 0) - FRAME_TOP + RULE_MARGIN);
}

/** Returns the drawing that keeps the most room for tiles within the height. A still knows all its Pods, and keeps none. */
function fitted(frame: Frame, grid: Grid): Sheet {
  for (let kept = frame.setting.isFixed ? 1 : TILES_MAX; ; kept--) {
    const plan = { ...grid, kept, isSingle: false, isWhole: true };
    const sheet = full(frame, plan);
    const above = Math.max(frame.gateways ? CLASS_H : 0, roomForRules(frame));
    if (sheet.height + above <= frame.setting.height) return sheet;
    if (kept > 1) continue;
    // The grid was chosen for the cards alone, without the shelf below them.
    const { savesHeight, dropsNotes, height } = frame.setting;
    if (!(savesHeight || dropsNotes) || frame.united.shelf.length === 0) return sheet;
    const low = { ...plan, isFlat: true, omitsKeys: true };
    const listsShelf = frame.united.workloads.length === 1;
    const cuts = [...(listsShelf ? [{ listsShelf }] : []), { listsShelf, isTerse: true }];
    return (dropsNotes ? cuts : []).reduce(
      (last, cut) => (last.height + above > height ? full(frame, { ...low, ...cut }) : last),
      full(frame, low),
    );
  }
}

/** Returns whether every card is in view with `kept` tiles. The number of Pods and the marks of changes play no part. */
function isLowEnough(frame: Frame, grid: Grid, kept: number): boolean {
  const bare = ({ gauge: _, ...w }: Unit['workloads'][number]) => ({ ...w, pods: [], wanted: 1 });
  const own = (unit: Unit): Unit => {
    const present = frame.own(unit);
    return { ...present, workloads: present.workloads.map(bare) };
  };
  const setting = { ...frame.setting, slots: () => [], changes: NO_CHANGES };
  const plan = { ...grid, kept, isSingle: false, isWhole: false, isTrial: true } as const;
  return full({ ...frame, setting, own }, plan).cardsEnd <= setting.height;
}

/** Returns the usual grid, a sideways or a flat one in a low panel, or undefined if none is low enough. */
function largestGrid(frame: Frame, ranking: Ranking): Grid | undefined {
  const grid = fullGrid(frame, ranking);
  // One or two workloads are mostly watched while they scale or roll.
  const tiles = frame.ns.workloads.length <= 2 ? TILES_MAX : TILES_MAX - 1;
  if (!grid || isLowEnough(frame, grid, tiles)) return grid;
  const isLone = !frame.gateways && frame.ns.services.length === 1;
  // Half of a narrow focus would break the lines of its card, where dropping notes saves as much.
  const isNarrow = frame.setting.dropsNotes && frame.room < 2 * (FULL.beside + GUTTER);
  const lone = isLone && !isNarrow ? pairIn(frame, 1) : undefined;
  const sideways = lone && fullGrid(frame, ranking, lone);
  if (sideways && isLowEnough(frame, sideways, TILES_MAX - 2)) return sideways;
  const pair = lone ?? pairIn(frame, 2);
  const flat = { ...((pair && fullGrid(frame, ranking, pair)) ?? grid), isFlat: true };
  // The backends of routes are one below the other, and below any Ingress.
  const above = (frame.gateways?.backends.length ?? 0) > 1 ? frame.ns.entrances.length : 0;
  const few = frame.gateways ? 2 - above : COLUMNS_MAX;
  const isFew = frame.units.length <= few || flat.cells.every((cell) => cell.row === 0);
  return isFew || isLowEnough(frame, flat, 1) ? flat : undefined;
}

/** Returns the drawing with the entrances at the left, if all else fits in one row beside them. */
function besideEntrances(frame: Frame, ranking: Ranking): Sheet | undefined {
  const { ns, setting, gateways, x, room } = frame;
  if (!setting.isFixed || setting.stacked || gateways || ns.entrances.length === 0)
    return undefined;
  const width = Math.max(
    ...frame.versions.map((version) => entrancesWidth(new Sheet(version, setting))),
  );
  const entrances = columnsAt(x, [width])[0]!;
  const taken = width + ENTRANCE_GUTTER;
  const rest = { ...frame, entrances, x: x + taken, room: room - taken };
  const grid = largestGrid(rest, ranking);
  return grid?.cells.every(({ row }) => row === 0) ? fitted(rest, grid) : undefined;
}

/** Returns one row of cards whose Services and Ingress have their places before they are written. */
function withRoomAbove(frame: Frame, ranking: Ranking): Grid | undefined {
  const { height } = frame.setting;
  const grid = height < THREE_ROWS.flat || frame.gateways ? undefined : fullGrid(frame, ranking);
  if (!grid?.cells[0] || grid.cells.some(({ row, unit }) => row > 0 || unit.workloads.length > 1))
    return undefined;
  return { ...grid, isFlat: height < THREE_ROWS.usual, leavesRoom: 'above' };
}

/** Does the same for a single card, as a sideways pair, which leaves more height for its Pods. */
function withRoomBeside(frame: Frame): Grid | undefined {
  const { units, setting, united, gateways, room, x } = frame;
  const [services, workloads] = [units.flatMap((u) => u.services), united.workloads];
  const w = Math.min(FULL.most, Math.floor(room / 2) - GUTTER);
  // A second Service is often one that was renamed, or that the Ingress names by mistake.
  const isFew = workloads.length <= 1 && united.entrances.length <= 1 && services.length <= 2;
  const isSimple =
    workloads.every((one) => isPlain(one, setting)) &&
    services.every(({ elsewhere }) => elsewhere.length === 0);
  if (!isFew || !isSimple || gateways || units.length === 0 || w < FULL.usual) return undefined;
  const pair = { services, workloads };
  const columns = columnsAt(x, [2 * w + GUTTER]);
  const cells = [{ unit: pair, column: 0, row: 0 }];
  const grid = { cells, columns, pair, isFlat: false, leavesRoom: 'beside' } as const;
  return isLowEnough(frame, grid, 1) ? grid : undefined;
}

function arrange(frame: Frame): Sheet {
  const { ns, setting, units } = frame;
  const ranking = rank(units, asMeant(setting.settled), frame.entered);
  if (setting.width < SINGLE_BELOW) return single(frame, ranking);
  const wide = besideEntrances(frame, ranking);
  if (wide) return wide;
  const grows = setting.leavesRoom && !setting.reached && !ns.system;
  const roomy = grows ? (withRoomBeside(frame) ?? withRoomAbove(frame, ranking)) : undefined;
  const grid = roomy ?? largestGrid(frame, ranking);
  if (grid) return fitted(frame, grid);
  const narrow = units.length <= COLUMNS_MAX && largestGrid(frame, bent(ranking, 2));
  if (narrow && isLowEnough(frame, narrow, 1)) return fitted(frame, narrow);
  const high = fullGrid(frame, ranking) ?? fullGrid(frame, bent(ranking, 2));
  return high ? fitted(frame, high) : single(frame, ranking);
}

/** Draws a Namespace in detail. It is higher than its room if nothing else fits. */
export function drawFrame(facts: AppNamespace, setting: Setting): Sheet {
  const frame = frameOf(facts, setting);
  const sheet = arrange(frame);
  drawName(sheet);
  frame.gateways?.finish(sheet);
  sheet.above = sheet.held('above', Math.max(sheet.above, roomForRules(frame)));
  markChanges(sheet);
  if (!setting.isFixed && sheet.things.length === 1) drawEmptiness(sheet);
  drawLinks(sheet);
  setting.draft?.finish(sheet);
  return sheet;
}
