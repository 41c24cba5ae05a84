import type { AppShelfItem, AppWorkload } from '../../../../../protocol/application.ts';
import { overlaps } from '../../../../base/kit/geometry.ts';
import { FRAME_PADDING, type Sheet, verticalPort } from './Sheet.ts';
import {
  howUsed,
  ITEM,
  itemThing,
  LABEL_X,
  TETHER_X,
  tetherTone,
  unitedOf,
  type User,
  usesOf,
} from './shelf.ts';
import { rich, type Text, wrap } from './text.ts';

const GAP = 14;
/** The usual and the least width of an item. */
const WIDTH = { usual: ITEM.w, least: 150 };
/** How far left of its card a narrow item begins. */
const NARROW_SHIFT = 44;
/** Tethers are further apart than this. */
const TETHERS_APART = 40;

interface Drop {
  readonly user: User;
  readonly x: number;
}

interface Stretch {
  readonly item: AppShelfItem;
  readonly x: number;
  readonly w: number;
  readonly drops: readonly Drop[];
}

const labelOf = (sheet: Sheet, user: AppWorkload, item: AppShelfItem, width: number): Text =>
  wrap(sheet.isTerse ? [] : [rich(howUsed(sheet, usesOf(user, item.key)), 'dim')], width);

/** Puts the items into one row, each under all of its users, or returns undefined if they do not fit. */
function stretch(sheet: Sheet, items: readonly AppShelfItem[], all: readonly User[], w: number) {
  const sorted = all.toSorted((a, b) => a.box.x - b.box.x);
  const middle = (users: readonly User[]): number =>
    users[0] ? users[0].box.x + users.at(-1)!.box.x : 2 * sheet.width;
  const entries = items
    .map((item) => ({ item, users: sorted.filter((u) => usesOf(unitedOf(sheet, u), item.key)[0]) }))
    .sort((a, b) => middle(a.users) - middle(b.users));
  const row: Stretch[] = [];
  let next = sheet.indent || sheet.left + FRAME_PADDING;
  for (const { item, users } of entries) {
    // Narrow items begin further left, which makes room for a second one below a card.
    const x = Math.max(next, (users[0]?.box.x ?? 0) - (w < WIDTH.usual ? NARROW_SHIFT : 0));
    const drops = users.map((user) => ({ user, x: Math.max(x, user.box.x) + TETHER_X }));
    if (drops.some((drop) => drop.x > drop.user.box.x + drop.user.box.w - 10)) return undefined;
    const last = drops.at(-1);
    const label = last
      ? Math.min(labelOf(sheet, unitedOf(sheet, last.user), item, w).w, w - TETHER_X)
      : 0;
    const right = Math.max(x + w, (last?.x ?? 0) + Math.max(20, label - TETHER_X));
    row.push({ item, x, w: right - x, drops });
    next = right + GAP;
  }
  return next - GAP <= sheet.width - 8 ? row : undefined;
}

/** Returns whether no tether would meet a cell, a thing or another tether on its way down to `top`. */
function isClear(sheet: Sheet, drops: readonly Drop[], top: number): boolean {
  const boxes = [...sheet.blocks, ...sheet.things.map((thing) => thing.box)];
  return drops.every(({ x, user: { free } }, i) => {
    const line = { x, y: free, w: 0, h: Math.max(0, top - free) };
    return x - (drops[i - 1]?.x ?? 0) > TETHERS_APART && !boxes.some((box) => overlaps(line, box));
  });
}

/**
 * Draws the shelf so that every tether drops straight, and returns its lower edge. Draws nothing and
 * returns undefined where that is not possible.
 */
export function drawStraightShelf(
  sheet: Sheet,
  items: readonly AppShelfItem[],
  users: readonly User[],
  top: number,
): number | undefined {
  const row =
    stretch(sheet, items, users, WIDTH.usual) ?? stretch(sheet, items, users, WIDTH.least);
  const all = row?.flatMap(({ item, drops }) => drops.map((drop) => ({ ...drop, item }))) ?? [];
  if (!row || all.length === 0) return undefined;
  if (sheet.held('tethers blocked', Number(!isClear(sheet, all, top))) > 0) return undefined;
  const labels = all.map(({ user, item, x }, i) =>
    labelOf(sheet, user.workload, item, (all[i + 1]?.x ?? sheet.width) - x - LABEL_X - 4),
  );
  const free = sheet.gap(top, 1);
  const y = sheet.held('straight shelf', free + Math.max(...labels.map((label) => label.h)) + 2);
  const boxes = row.map(({ item, x, w, drops }) => {
    const thing = itemThing(sheet, item, { x, y, w });
    const column = drops[0]?.user.column ?? 0;
    return sheet.put({ ...thing, box: { ...thing.box, w }, column });
  });
  sheet.blocks.push(...boxes);
  for (const [i, { user, item, x }] of all.entries()) {
    if (usesOf(user.workload, item.key).length === 0) continue;
    const from = user.workload.key;
    const id = `${item.key}#${from}`;
    sheet.blocks.push(sheet.note(id, labels[i]!, [x + LABEL_X, y - labels[i]!.h - 2]));
    sheet.signs.push({ id, shape: 'pin', at: [x, y] });
    const start = verticalPort([x, user.box.y + user.box.h], user.free, []);
    const ports = [start, verticalPort([x, y], free - 4, [])] as const;
    const tone = tetherTone(sheet, from, item.key);
    sheet.tethers.push({ from, to: item.key, ports, look: 'tether', tone });
  }
  return y + Math.max(...boxes.map((box) => box.h));
}
