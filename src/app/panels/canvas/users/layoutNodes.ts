import type { NodeRow } from '../../../../protocol/rows.ts';
import { wholeSeconds } from '../../../base/kit/clock.ts';
import { type Rect, rectAround, rectAt } from '../../../base/kit/geometry.ts';
import { translate } from '../../../base/kit/translate.ts';
import { endsOf, firstFitting, type Label, widthOf } from './label.ts';
import { CHIP_W, columnWith, type Cross, type Crosses } from './layoutCells.ts';
import { type Column, type Grid, LINE_H, type Zone } from './layoutGrid.ts';
import type { UsersFacts, UsersWorkload } from './readUsers.ts';

export const MARK_W = 17;
export const POWER_W = 22;
const PILL_PADDING = 14;

/** A workload without a row, on a node. */
export interface Letter extends Label {
  readonly workload: UsersWorkload;
}

/** What a column has besides its cards. */
export interface NodeParts {
  readonly column: Column;
  /** A single node's name, with its mark if there is room. Several nodes have only their marks. */
  readonly head: Label & { readonly hasMark: boolean };
  readonly power: Rect | undefined;
  /** On its upper edge: its countdown or what is wrong with it, and its programs. */
  readonly note: Label | undefined;
  readonly pills: readonly Label[];
  readonly letters: readonly Letter[];
  /** The number of letters that do not fit. */
  readonly more: Label | undefined;
  /** The rules or maps of Services, on its lower edge. */
  readonly rules: Label;
  readonly cross: Cross | undefined;
}

/** Returns the seconds until the controllers act on a node. */
export function secondsLeft({ wait }: NodeRow, now: number): string {
  return wait ? wholeSeconds(Math.max(0, Math.ceil((wait.until - now) / 1e6))) : '';
}

function notesOf(node: NodeRow, now: number): readonly string[] {
  const time = secondsLeft(node, now);
  if (node.wait) return [translate(`usersMap:until.${node.wait.what}`, { time }), time];
  if (!node.powered) return [translate('canvas:poweredOff')];
  if (node.status !== 'Ready') return ['NotReady'];
  return node.schedulable ? [] : [translate('canvas:cordoned')];
}

function edgeOf({ nodes, box, isWide, isProxied }: Column, now: number) {
  const notes = nodes.map(({ row }) => notesOf(row, now)).find(({ length }) => length > 0) ?? [];
  const isServing = isProxied && nodes.some(({ row }) => row.powered);
  const hasAll = isWide && nodes.length === 1 && notes.length === 0;
  const proxy = nodes.flatMap((node) => node.proxy?.binary ?? []).slice(0, 1);
  const binaries = hasAll ? [...proxy, 'kubelet'] : isServing ? proxy : [];
  const y = box.y - LINE_H / 2;
  let right = box.x + box.w - (isWide ? 2 : 0);
  const pills = binaries.map((text) => {
    const w = Math.min(box.w, widthOf(text) + PILL_PADDING);
    right -= w + 4;
    return { text, box: rectAt(right + 4, y, w, LINE_H) };
  });
  const text = firstFitting(notes, right - box.x - 8);
  const w = Math.min(right - box.x, widthOf(text) + PILL_PADDING);
  return { pills, note: text ? { text, box: rectAt(right - w, y, w, LINE_H) } : undefined };
}

/** Streams pass the head of a column only on their way to kube-proxy. */
function headWidthOf({ slot, box, isProxied }: Column): number {
  return isProxied ? slot.w : box.w - 2 * (slot.x - box.x);
}

function headOf(column: Column): Pick<NodeParts, 'head' | 'power'> {
  const { nodes, slot, box } = column;
  const [y, room] = [box.y + LINE_H / 2 + 1, headWidthOf(column)];
  if (nodes.length > 1)
    return {
      head: { text: '', box: rectAt(slot.x, y, room, LINE_H), hasMark: true },
      power: undefined,
    };
  const text = firstFitting(endsOf(nodes[0]!.row.name), room);
  const hasMark = widthOf(text) + MARK_W <= room;
  const w = widthOf(text) + (hasMark ? MARK_W : 0);
  const power = w + POWER_W + 2 <= room ? rectAt(slot.x + w + 2, y, POWER_W, LINE_H) : undefined;
  return { head: { text, box: rectAt(slot.x, y, w, LINE_H), hasMark }, power };
}

function lettersOf(column: Column, { others }: UsersFacts, grid: Grid) {
  const here = others.filter(({ pods }) => pods.some((pod) => columnWith(grid, pod) === column));
  const end = column.slot.x + headWidthOf(column);
  const letters: Letter[] = [];
  let { x } = column.slot;
  for (const workload of here) {
    const text = workload.label.letters;
    const w = Math.max(CHIP_W, widthOf(text) + 4);
    const after = here.length - letters.length - 1;
    if (x + w + (after > 0 ? widthOf(`+${after}`) + 2 : 0) > end) break;
    letters.push({ text, workload, box: rectAt(x, grid.lettersY + 1, w, CHIP_W) });
    x += w + 2;
  }
  const text = `+${here.length - letters.length}`;
  const box = rectAt(x, grid.lettersY + 1, widthOf(text), CHIP_W);
  return { letters, more: letters.length < here.length ? { text, box } : undefined };
}

/** Lays out the parts of a column. */
export function layoutNode(
  column: Column,
  facts: UsersFacts,
  grid: Grid,
  crosses: Crosses,
): NodeParts {
  const { laneX, box, isWide, slot, nodes } = column;
  const bottom = box.y + box.h;
  const room = rectAt(slot.x, bottom - 15, laneX - 10 - slot.x, CHIP_W);
  const cross = crosses.at('', column, [laneX, bottom], room);
  const text = isWide && !cross ? nodes[0]!.mode : '';
  const w = widthOf(text) + MARK_W + 10;
  const rules = text
    ? rectAt(box.x + box.w - 2 - w, bottom - LINE_H / 2, w, LINE_H)
    : rectAround([laneX, bottom], 16);
  return {
    column,
    ...headOf(column),
    ...edgeOf(column, facts.now),
    ...lettersOf(column, facts, grid),
    rules: { text, box: rules },
    cross,
  };
}

/** Returns a zone's name, which ends before the stream into its first column. */
export function zoneLabel({ name, columns }: Zone): Label {
  const { box, laneX, slot, isWide } = columns[0]!;
  const room = laneX - slot.x - (isWide ? 80 : 9) - MARK_W;
  const text = firstFitting(endsOf(name), room);
  return { text, box: rectAt(slot.x, box.y + box.h + 4, widthOf(text) + MARK_W, LINE_H) };
}
