import type { PodRow } from '../../../../protocol/rows.ts';
import type { Ending, EndReason, Stop, Stream } from '../../../../protocol/streams.ts';
import type { Condition } from '../../../base/draw/things.ts';
import { clamp, type Point, type Rect, rectAt } from '../../../base/kit/geometry.ts';
import { groupedBy } from '../../../../engine/sim/groupedBy.ts';
import { sumOf } from '../../../base/kit/sumOf.ts';
import { translate } from '../../../base/kit/translate.ts';
import { percentOf } from '../../../../protocol/percentOf.ts';
import { firstFitting, type Label, shorterNames, widthOf } from './label.ts';
import { CARD_H, type Column, type Grid, type Row } from './layoutGrid.ts';
import { failsAt, type UsersFacts } from './readUsers.ts';

const LABELLED_MAX = 4;
export const CHIP_W = 18;
const PADDING = 4;
const GAP = 4;
/** The end of a card that holds the symbol of its connect hook. */
export const HOOK_W = 17;

/** A workload's Pods in one column. Without Pods, it stands for those that were called and are gone. */
export interface Card {
  readonly box: Rect;
  readonly pods: readonly PodRow[];
  readonly condition: Condition;
  readonly queue: number;
  readonly hasChip: boolean;
  readonly text: string;
  /** Its share of the workload's calls, if there is room for it; else ''. */
  readonly figure: string;
  /** Its calls get their Pod inside it, from the connect hook, and it has room for the symbol. */
  readonly hasHook: boolean;
}

/** Where users' requests have ended. */
export interface Cross {
  readonly at: Point;
  /** Of the users' requests. */
  readonly percent: number;
  readonly reason: string;
  readonly label: Label | undefined;
}

/** Where a row meets a column. */
export interface Cell {
  readonly row: Row;
  readonly column: Column;
  readonly calls: number;
  /** Of the workload's calls. Those of a row add up to 100. */
  readonly percent: number;
  readonly card: Card | undefined;
  readonly cross: Cross | undefined;
}

export function reasonText(reason: EndReason): string {
  return typeof reason === 'number' ? `HTTP ${reason}` : translate(`usersMap:reason.${reason}`);
}

/** Returns whole percentages that add up to 100. */
function percentages(counts: readonly number[]): number[] {
  const all = sumOf(counts);
  const exact = counts.map((count) => (all ? (100 * count) / all : 0));
  const whole = exact.map(Math.floor);
  const byRest = [...exact.keys()].sort((a, b) => (exact[b]! % 1) - (exact[a]! % 1));
  for (const i of byRest.slice(0, all && 100 - sumOf(whole))) whole[i]!++;
  return whole;
}

export function columnWith({ columns }: Grid, { node }: Pick<Stop, 'node'>): Column | undefined {
  return columns.find(({ nodes }) => nodes.some(({ row }) => row.name === node));
}

/** A call that no Pod in a column has got ends in its caller's column. */
export function endColumnOf(grid: Grid, { from, to }: Stream): Column | undefined {
  return columnWith(grid, to) ?? columnWith(grid, from);
}

/** Returns how many of the users' requests have failed at the end of some streams. */
export const failedIn = (streams: readonly Stream[]): number =>
  sumOf(streams.flatMap(({ endings }) => endings.map(({ requests }) => requests)));

/** Returns the reason for which most of some requests have failed. */
export function mainReason(endings: readonly Ending[]): EndReason {
  const byReason = [...groupedBy(endings, ({ reason }) => reason)];
  const requestsOf = ([, own]: (typeof byReason)[number]) => sumOf(own.map((e) => e.requests));
  return byReason.sort((a, b) => requestsOf(b) - requestsOf(a))[0]![0];
}

/** Places the crosses of a map. Only those with the most requests get a label. */
export class Crosses {
  readonly #requests: number;
  readonly #byPlace: ReadonlyMap<string, readonly Stream[]>;
  readonly #labelled: readonly string[];

  constructor({ streams, requests }: UsersFacts, grid: Grid) {
    this.#requests = requests;
    this.#byPlace = groupedBy(
      streams.filter(({ endings }) => endings.length > 0),
      (stream) => `${failsAt(stream)} ${endColumnOf(grid, stream)?.box.x}`,
    );
    this.#labelled = [...this.#byPlace]
      .sort(([, a], [, b]) => failedIn(b) - failedIn(a))
      .slice(0, LABELLED_MAX)
      .map(([place]) => place);
  }

  /** Returns the cross in a workload's row, or with '' at a column's foot. Its label is at the right of `room`. */
  at(workload: string, column: Column | undefined, at: Point, room: Rect): Cross | undefined {
    const place = `${workload} ${column?.box.x}`;
    const streams = this.#byPlace.get(place);
    if (!streams) return undefined;
    const percent = percentOf(failedIn(streams), this.#requests);
    const reason = reasonText(mainReason(streams.flatMap(({ endings }) => endings)));
    const texts = this.#labelled.includes(place) ? [`${percent}% ${reason}`, `${percent}%`] : [];
    const text = firstFitting(texts, room.w - 2 * PADDING);
    const w = Math.min(room.w, widthOf(text) + 4 * PADDING);
    const label = text ? { text, box: { ...room, x: room.x + room.w - w, w } } : undefined;
    return { at, percent, reason, label };
  }
}

function conditionOf(pods: readonly PodRow[], { nodes }: Column, queue: number): Condition {
  const powered = pods.filter((pod) =>
    nodes.some(({ row }) => row.name === pod.node && row.powered),
  );
  if (powered.length === 0) return { class: pods.length > 0 ? 'unknown' : 'leaving', status: '' };
  const serving = powered.find((pod) => pod.class === 'good');
  if (queue > 0) return { class: 'waiting', status: '' };
  return serving ? { class: 'good', status: '' } : powered[0]!;
}

interface CardInput extends Pick<Cell, 'row' | 'column' | 'calls' | 'percent'> {
  readonly pods: readonly PodRow[];
  readonly width: number;
  readonly hasCross: boolean;
}

function isHooked({ row, column: { nodes } }: CardInput, { streams }: UsersFacts): boolean {
  const isHere = (name: string) =>
    nodes.some((node) => node.row.name === name && node.mode === 'ebpf');
  return streams.some(
    ({ from, isDirect }) => !isDirect && from.workload === row.workload.key && isHere(from.node),
  );
}

/** A narrow card drops its name first if the legend has it, and otherwise its chip. */
function cardOf(input: CardInput, facts: UsersFacts, hasLegend: boolean): Card {
  const { row, column, pods, width, calls, percent } = input;
  const { label } = row.workload;
  const queue = sumOf(pods.map(({ uid }) => facts.queues[uid] ?? 0));
  const condition = conditionOf(pods, column, queue);
  const count = pods.length > 1 ? `×${pods.length}` : '';
  const news = queue > 0 ? translate('usersMap:waiting', { count: queue }) : condition.status;
  const names = shorterNames(label).map((own) => `${own} ${count}`.trim());
  const texts = news ? [`${names[1]} · ${news}`, `${count} ${news}`.trim(), ...names] : names;
  const chip = Math.max(CHIP_W, widthOf(label.letters) + 2) + GAP;
  const hasHook = isHooked(input, facts) && width - 2 * PADDING - HOOK_W >= chip - GAP;
  const inner = width - 2 * PADDING - (hasHook ? HOOK_W : 0);
  // Beside a cross, it would be taken for the share that fails.
  const figure = calls > 0 && !input.hasCross ? firstFitting([`${percent}%`], inner) : '';
  const room = inner - (figure ? widthOf(figure) + GAP : 0);
  const beside = firstFitting(texts, room - chip);
  const alone = hasLegend || beside ? '' : firstFitting(texts, room);
  const hasChip = !alone && room >= chip - GAP;
  const text = beside || alone || firstFitting([count], room - chip);
  const box = rectAt(column.slot.x, row.y, width, CARD_H);
  return { box, pods, condition, queue, hasChip, text, figure, hasHook };
}

/** Returns the cells of all rows that have a card or a cross. */
export function layoutCells(facts: UsersFacts, grid: Grid, crosses: Crosses): readonly Cell[] {
  const { columns, legendWidth } = grid;
  return grid.rows.flatMap((row) => {
    const { key, pods: all } = row.workload;
    const streams = facts.streams.filter(({ to }) => to.workload === key);
    const arriving = columns.map((column) =>
      streams.filter((s) => endColumnOf(grid, s) === column),
    );
    const counts = arriving.map((own) => sumOf(own.map(({ calls }) => calls)));
    const percents = percentages(counts);
    return columns.flatMap((column, i): Cell[] => {
      const { slot, tapX, cardWidth } = column;
      const room = rectAt(slot.x, row.y, slot.w, CARD_H);
      const cross = crosses.at(key, column, [tapX, row.y + CARD_H + 8], room);
      const pods = all.filter((pod) => columnWith(grid, pod) === column);
      const width = Math.min(cardWidth, (cross?.label?.box.x ?? Infinity) - GAP - slot.x);
      const wasCalled = arriving[i]!.some(({ to }) => columnWith(grid, to));
      const cell = { row, column, calls: counts[i]!, percent: percents[i]! };
      const hasCard = (pods.length > 0 || wasCalled) && width >= CHIP_W + 2 * PADDING;
      const card = hasCard
        ? cardOf({ ...cell, pods, width, hasCross: cross !== undefined }, facts, legendWidth > 0)
        : undefined;
      if (!cross?.label) return card || cross ? [{ ...cell, card, cross }] : [];
      // The label stays beside its card, or else above its cross.
      const { box, text } = cross.label;
      const x = card ? slot.x + width + GAP : clamp(tapX - box.w / 2, slot.x, box.x);
      return [{ ...cell, card, cross: { ...cross, label: { text, box: { ...box, x } } } }];
    });
  });
}
