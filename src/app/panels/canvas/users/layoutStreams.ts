import type { Stream } from '../../../../protocol/streams.ts';
import { clamp, type Point, type Rect, rectAt } from '../../../base/kit/geometry.ts';
import { groupedBy } from '../../../../engine/sim/groupedBy.ts';
import { sumOf } from '../../../base/kit/sumOf.ts';
import { translate } from '../../../base/kit/translate.ts';
import type { Drops } from '../drops/Strand.ts';
import { type Label, widthOf } from './label.ts';
import { type Cell, columnWith, endColumnOf, failedIn, HOOK_W } from './layoutCells.ts';
import { CARD_H, type Column, type Grid, type Row } from './layoutGrid.ts';
import type { UsersFacts } from './readUsers.ts';

const WIDTH = { least: 3, whole: 10, users: 16 };
/** A stream with all of a workload's calls has its dots this far apart, whatever the rate. */
const DOTS_APART = { whole: 12, most: 240 };
const ARROW_H = 6;
/** Calls that all fail run this far beside their row's line, so that the others do not hide them. */
const LOST_OFFSET = 5;
const PILL = { h: 28, padding: 42 };
const BALANCER_GAP = 18;

/** The line of some calls. It is red if users' requests have failed at its end. */
export interface Ribbon extends Drops {
  /** It does not concern the chosen workload. */
  readonly isPale: boolean;
}

/** The rules or the hook that a Pod's calls pass. */
export interface RulesMark {
  readonly at: Point;
  readonly mode: string;
}

export interface StreamLayout {
  readonly users: Label;
  readonly balancer: Label | undefined;
  readonly ribbons: readonly Ribbon[];
  /** The tips of the streams that reach a card. */
  readonly arrows: readonly Point[];
  readonly rules: readonly RulesMark[];
}

const footOf = ({ laneX, box }: Column): Point => [laneX, box.y + box.h];

function pillOf(text: string, x: number, { usersY }: Grid): Label {
  return { text, box: rectAt(x, usersY - PILL.h / 2, widthOf(text) + PILL.padding, PILL.h) };
}

interface Flow {
  readonly id: string;
  readonly points: readonly Point[];
  readonly width: number;
  /** The parts of all calls on its line that it carries, and that have failed at its end. */
  readonly share: number;
  readonly failed: number;
  readonly isPale: boolean;
}

/** A flow that only partly fails has a red edge. */
function ribbonsOf({ id, points, width, share, failed, isPale }: Flow, i: number): Ribbon[] {
  const ribbon = (part: number, failing: number, more: number): Ribbon => ({
    id: `${id} ${failing}`,
    points,
    width: width + more,
    apart: Math.min(DOTS_APART.most, Math.round(DOTS_APART.whole / part)),
    phase: (i * 0.38) % 1,
    failing,
    isPale: isPale && failing === 0,
  });
  const good = share > failed ? [ribbon(share - failed, 0, 0)] : [];
  return failed > 0 ? [ribbon(failed, 1, good.length * 3), ...good] : good;
}

const callsIn = (streams: readonly Stream[]): number => sumOf(streams.map(({ calls }) => calls));

/** Returns the flows from the users to the foot of each node. They lie side by side, the nearest on top. */
function entryFlows(facts: UsersFacts, grid: Grid, users: Rect, start: Rect): Flow[] {
  const { usersY, band } = grid;
  const entering = facts.streams.filter(({ from }) => from.workload === '');
  const all = callsIn(entering);
  const isPale = facts.chosen !== '';
  const right = start.x + start.w;
  let top = usersY - WIDTH.users / 2;
  const flows = grid.columns.flatMap((column): Flow[] => {
    const own = entering.filter(({ from }) => columnWith(grid, from) === column);
    if (own.length === 0) return [];
    const share = callsIn(own) / all;
    const y = top + (share * WIDTH.users) / 2;
    top += share * WIDTH.users;
    const [x] = footOf(column);
    const upX = clamp(x, start.x + 14, right - 14);
    const besideY = band.y + band.h + 1;
    const way: Point[] =
      x > right + 4
        ? [
            [right, y],
            [x, y],
          ]
        : [
            [upX, start.y],
            [upX, besideY],
            [x, besideY],
          ];
    const failed = failedIn(own.filter(({ to }) => to.workload === '')) / all;
    const width = clamp(share * WIDTH.users + 0.5, WIDTH.least, WIDTH.whole);
    return [{ id: `in ${x}`, points: [...way, footOf(column)], width, share, failed, isPale }];
  });
  if (start === users || all === 0) return flows;
  const points: Point[] = [
    [users.x + users.w, usersY],
    [start.x, usersY],
  ];
  const failed = failedIn(entering.filter(({ from }) => from.node === '')) / all;
  return [{ id: 'users', points, width: WIDTH.users, share: 1, failed, isPale }, ...flows];
}

/** A stream between two places of the grid. `cell` is its caller; without one, it comes from the users. */
interface Link {
  readonly stream: Stream;
  readonly from: Column;
  readonly cell: Cell | undefined;
  readonly to: Cell;
}

/** Returns where the calls of a cell leave it: at its top for the next row, and otherwise at its side. */
function exitOf({ row, column, card, cross }: Cell, isStraight: boolean): Point {
  const { x, w } = cross?.label?.box ?? card?.box ?? column.slot;
  return isStraight ? [column.tapX, row.y] : [x + w, row.y + CARD_H / 2];
}

/** The connect hook is inside a caller's card, also if the map has no row for what it calls. */
function hooksOf(cells: readonly Cell[]): readonly RulesMark[] {
  return cells.flatMap(({ card }): RulesMark[] => {
    if (!card?.hasHook) return [];
    const { x, y, w } = card.box;
    return [{ at: [x + w - HOOK_W / 2 - 2, y + CARD_H / 2], mode: 'ebpf' }];
  });
}

/** Rules are on the edge of a caller's card. */
function rulesPointOf(cell: Cell, isStraight: boolean): Point {
  const [x, y] = exitOf(cell, isStraight);
  return isStraight ? [x, y - 4] : [x + 4, y];
}

interface Course {
  /** It leads to the next row, so it needs no lane. */
  readonly isStraight: boolean;
  readonly isDetour: boolean;
  /** All of its calls fail. */
  readonly isLost: boolean;
}

function wayOf({ from, cell, to }: Link, { isStraight, isDetour, isLost }: Course): Point[] {
  const start = cell ? exitOf(cell, isStraight) : footOf(from);
  const { y } = to.row;
  const lineY = to.row.lineY - (isLost ? LOST_OFFSET : 0);
  const proxyY = from.box.y + 4;
  const lane: Point[] = isDetour
    ? [
        [from.laneX, start[1]],
        [from.laneX, proxyY],
        [from.downX, proxyY],
        [from.downX, lineY],
      ]
    : isStraight
      ? [[start[0], lineY]]
      : [
          [from.laneX, start[1]],
          [from.laneX, lineY],
        ];
  return [start, ...lane, [to.column.tapX, lineY], [to.column.tapX, y + CARD_H + ARROW_H]];
}

function linksOf({ streams }: UsersFacts, grid: Grid, cells: readonly Cell[]): Link[] {
  const cellAt = (key: string, column: Column | undefined): Cell | undefined =>
    cells.find((cell) => cell.row.workload.key === key && cell.column === column);
  return streams.flatMap((stream) => {
    const from = columnWith(grid, stream.from);
    const cell = cellAt(stream.from.workload, from);
    const to = cellAt(stream.to.workload, endColumnOf(grid, stream));
    return from && to && (cell || stream.from.workload === '') ? { stream, from, cell, to } : [];
  });
}

/** Lays out the users and the streams of their requests. */
export function layoutStreams(facts: UsersFacts, grid: Grid, cells: readonly Cell[]): StreamLayout {
  const { client, isBalanced, chosen } = facts;
  const users = pillOf(translate(client ? 'usersMap:inside' : 'usersMap:users'), grid.band.x, grid);
  const balancer = isBalanced
    ? pillOf(translate('usersMap:balancer'), users.box.x + users.box.w + BALANCER_GAP, grid)
    : undefined;
  const flows = entryFlows(facts, grid, users.box, (balancer ?? users).box);
  const rules = new Map<string, RulesMark>();
  const indexOf = (row: Row): number => grid.rows.indexOf(row);
  const keyOf = ({ stream, from, to }: Link): string =>
    `${stream.from.workload} ${from.box.x} ${stream.to.workload} ${to.column.box.x}`;
  const links = linksOf(facts, grid, cells);
  for (const [id, own] of groupedBy(links, keyOf)) {
    const { stream, from, cell, to } = own[0]!;
    const caller = stream.from.workload;
    const isDetour =
      from.isProxied && !stream.isDirect && caller === (chosen || client?.workload || '');
    const isStraight = !isDetour && !!cell && indexOf(to.row) === indexOf(cell.row) + 1;
    const all = sumOf(cells.map(({ row, calls }) => (row === to.row ? calls : 0)));
    const streams = own.map((link) => link.stream);
    flows.push({
      id,
      points: wayOf(own[0]!, {
        isStraight,
        isDetour,
        isLost: failedIn(streams) === callsIn(streams),
      }),
      width: WIDTH.least + ((WIDTH.whole - WIDTH.least) * to.percent) / 100,
      share: callsIn(streams) / all,
      failed: failedIn(streams) / all,
      isPale: chosen !== '' && caller !== chosen && stream.to.workload !== chosen,
    });
    if (!cell || stream.isDirect || cell.card?.hasHook) continue;
    const at = rulesPointOf(cell, isStraight);
    const { mode } = from.nodes[0]!;
    if (mode) rules.set(at.join(), { at, mode });
  }
  const reached = cells.filter((cell) => !cell.cross && links.some(({ to }) => to === cell));
  return {
    users,
    balancer,
    ribbons: flows
      .flatMap(ribbonsOf)
      .sort((a, b) => b.failing - a.failing || +b.isPale - +a.isPale),
    arrows: reached.map(({ column, row }) => [column.tapX, row.y + CARD_H]),
    rules: [...hooksOf(cells), ...rules.values()],
  };
}
