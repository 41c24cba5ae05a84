import type {
  AppNamespace,
  AppShelfItem,
  AppUse,
  AppWorkload,
} from '../../../../../protocol/application.ts';
import { parseKey } from '../../../../../protocol/keys.ts';
import type { Point, Rect } from '../../../../base/kit/geometry.ts';
import type { Card } from './cards.ts';
import type { Thing, Wire } from './Drawing.ts';
import { rowsOf } from './grid.ts';
import type { Port } from './router.ts';
import { type Column, type Sheet, toneOf, verticalPort } from './Sheet.ts';
import { rich, type Span, span, type Tone, widthOf, wrap } from './text.ts';
import { ownClaims } from './tiles.ts';

const CLAIM = 'PersistentVolumeClaim';
const KEYS_MAX = 3;
const LABELS_MAX = 3;
const BESIDE_TEXT = 52;
/** The x of a tether in a card, and in the item below it. */
export const TETHER_X = 24;
/** The width and height of an item whose text fits, and what the paddings add to a longer text and to a name alone. */
export const ITEM = { w: 182, h: 48, aroundText: 14, aroundName: 9 };
/** The room between a tether and its label. */
export const LABEL_X = 8;
/** The height of an item right below its card. */
const OWN_ITEM_H = 44;

/** A card from which tethers may start. `port(n)` is the start of its nth. */
export interface User {
  readonly workload: AppWorkload;
  readonly column: number;
  readonly port: (n: number) => Port;
  readonly box: Rect;
  /** The first y below the card's room. */
  readonly free: number;
}

/** An item without a uid does not exist: a workload only names it. */
function itemOf(sheet: Sheet, key: string): AppShelfItem {
  const { shelf } = sheet.vacant.has(key) ? sheet.united : sheet.ns;
  const known = shelf.find((item) => item.key === key);
  const { kind, name } = parseKey(key);
  return known ?? { kind, name, key, uid: '', keys: [], size: '', phase: '' };
}

function keysOnShelf(ns: AppNamespace, users: readonly AppWorkload[], all: boolean) {
  const inTiles = new Set(users.flatMap((w) => ownClaims(ns, w)));
  const used = users.flatMap((w) => w.uses.map((use) => use.object));
  const keys = [...used, ...(all ? ns.shelf.map((item) => item.key) : [])];
  return keys.filter((key) => !inTiles.has(key));
}

/** Returns the items that `workloads` use in any state, and if `all`, the others too. Tiles show their own claims. */
export function shelfItems(
  sheet: Sheet,
  workloads: readonly AppWorkload[],
  all: boolean,
): AppShelfItem[] {
  const keys = new Set(
    sheet.versions.flatMap((ns) => {
      const byKey = new Map(ns.workloads.map((w) => [w.key, w]));
      const users = workloads.flatMap(({ key }) => byKey.get(key) ?? []);
      return keysOnShelf(ns, users, all);
    }),
  );
  for (const key of sheet.certificates) keys.delete(key);
  if (sheet.versions.length > 1) {
    const present = new Set(keysOnShelf(sheet.ns, sheet.ns.workloads, true));
    for (const key of keys) if (!present.has(key)) sheet.vacant.add(key);
  }
  return [...keys].map((key) => itemOf(sheet, key));
}

/** Returns a card's workload with the uses of all states, which decide where the items are. */
export const unitedOf = ({ united }: Sheet, { workload }: User): AppWorkload =>
  united.workloads.find(({ key }) => key === workload.key) ?? workload;

export const kindName = (kind: string): string => (kind === CLAIM ? 'PVC' : kind);

function aboutItem(sheet: Sheet, item: AppShelfItem): Span[] {
  const { uid, kind, keys, size } = item;
  const phase = item.isTerminating ? 'Terminating' : item.phase;
  const facts = [kindName(kind), size, phase, uid ? '' : sheet.absenceOf(kind)].filter(Boolean);
  if (keys.length === 0) return [span(facts.join(' · '), 'dim')];
  const more = keys.length > KEYS_MAX ? ` +${keys.length - KEYS_MAX}` : '';
  return [span(`${kind} · `, 'dim'), span(keys.slice(0, KEYS_MAX).join(', ') + more, 'code')];
}

/** Returns the note of a Pending claim that nothing uses, which is usually why it is Pending. */
function unusedNote({ ns, setting }: Sheet, { key, phase }: AppShelfItem): string[] {
  const usesIt = ({ uses, pods }: AppWorkload): boolean =>
    uses.some(({ object }) => object === key) || pods.some(({ claims }) => claims.includes(key));
  return phase === 'Pending' && ns.complete && !ns.workloads.some(usesIt)
    ? [setting.t('use.none')]
    : [];
}

export function itemThing(
  sheet: Sheet,
  item: AppShelfItem,
  at: { x: number; y: number; w: number },
) {
  const { key, uid, kind, name, phase } = item;
  const about = aboutItem(sheet, item);
  const notes = unusedNote(sheet, item);
  const { changes, findings } = sheet.setting;
  const room = at.w - BESIDE_TEXT;
  const isSubject =
    changes.objects.has(key) || findings.some((f) => f.at === key || f.other === key);
  const isBrief = sheet.omitsKeys && !isSubject && widthOf(...about) > room;
  const shown = isBrief ? aboutItem(sheet, { ...item, keys: [] }) : about;
  const isOutline = !uid || (kind === CLAIM && phase !== 'Bound');
  const isNameOnly = sheet.isTerse && !isSubject && !isOutline && !item.isTerminating;
  const text = wrap(
    [[span(name, 'label')], isNameOnly ? [] : shown, ...notes.map((note) => [span(note, 'dim')])],
    room,
  );
  const named = findings.filter((f) => f.other === key && (!uid || f.id === 'env-outdated'));
  const w = Math.min(at.w, Math.max(ITEM.w, text.w + BESIDE_TEXT));
  return {
    id: key,
    key,
    uid,
    shape: 'item',
    icon: kind === 'Secret' || kind === 'ConfigMap' ? kind : 'disk',
    look: isOutline ? 'outline' : '',
    tone: toneOf([...sheet.findingsAt(key), ...named]),
    label: [name, about.map((s) => s.text).join(''), ...notes].join(', '),
    box: {
      ...at,
      w,
      h: isNameOnly ? text.h + ITEM.aroundName : Math.max(ITEM.h, text.h + ITEM.aroundText),
    },
    text,
  } satisfies Partial<Thing>;
}

export function howUsed(sheet: Sheet, uses: readonly AppUse[]): string {
  const say = ({ how, path }: AppUse): string =>
    sheet.setting.t(path || how === 'env' ? `use.${how}` : 'use.unmounted', { path });
  const all = [...new Set(uses.map(say))];
  return all.slice(0, 2).join(', ') + (all.length > 2 ? ` +${all.length - 2}` : '');
}

export const usesOf = (w: AppWorkload, key: string): AppUse[] =>
  w.uses.filter((use) => use.object === key);

/** Returns the ways in which an item is used. */
function useLines(sheet: Sheet, key: string, users: readonly User[]): Span[][] {
  const hows = users.map((user) => howUsed(sheet, usesOf(user.workload, key)));

  const lines = [...new Set(hows)].map((how) => rich(how, 'dim'));
  if (lines.length <= LABELS_MAX) return lines;
  return [...lines.slice(0, LABELS_MAX - 1), [span(`+${lines.length - LABELS_MAX + 1}`, 'dim')]];
}

export function tetherTone(sheet: Sheet, from: string, to: string): Tone | undefined {
  const between = (at: string, other: string) =>
    sheet.findingsAt(at).filter((f) => f.other === other);
  return toneOf([...between(from, to), ...between(to, from)]);
}

/** Gives each item the free cell that is nearest to its first user, row by row. */
function seat(
  sheet: Sheet,
  items: readonly AppShelfItem[],
  users: readonly User[],
  columns: number,
) {
  const own = items.map((item) => ({
    item,
    users: users.filter((u) => usesOf(u.workload, item.key).length > 0),
    wish: users.find((u) => usesOf(unitedOf(sheet, u), item.key).length > 0)?.column,
  }));
  const rows = Math.ceil(items.length / columns);
  const free = new Set(Array.from({ length: rows * columns }, (_, i) => i));
  const cells = new Map<(typeof own)[number], number>();
  for (const isExact of [true, false]) {
    for (const entry of own.filter((e) => !cells.has(e))) {
      const { wish } = entry;
      const far = (i: number): number =>
        wish === undefined ? i : Math.abs((i % columns) - wish) * rows + Math.floor(i / columns);
      const best = [...free].reduce((a, b) => (far(b) < far(a) ? b : a));
      if (isExact && (wish === undefined || best % columns !== wish)) continue;
      cells.set(entry, best);
      free.delete(best);
    }
  }
  return [...cells].map(([entry, i]) => ({
    ...entry,
    column: i % columns,
    row: Math.floor(i / columns),
  }));
}

/** Draws items in rows from `top`, each with a tether from its users. Returns the lower edge. */
export function drawShelf(
  sheet: Sheet,
  items: readonly AppShelfItem[],
  users: readonly User[],
  { columns, top, indent }: { columns: readonly Column[]; top: number; indent: number },
): number {
  const started = new Map<User, number>();
  let y = top;
  for (const row of rowsOf(seat(sheet, items, users, columns.length))) {
    const aside = row.filter((cell) => cell.users.some((user) => user.column !== cell.column));
    const free = sheet.gap(y, Math.min(4, Math.max(1, aside.length))) + 4;
    const labels = row.map((cell) => {
      const width = columns[cell.column]!.w - indent - TETHER_X - LABEL_X;
      return wrap(
        cell.users.length > 0 && !sheet.isTerse ? useLines(sheet, cell.item.key, cell.users) : [],
        width,
      );
    });
    const least = free + Math.max(12, ...labels.map((label) => label.h));
    const at = sheet.held(`shelf ${row[0]!.row}`, least);
    for (const [i, cell] of row.entries()) {
      const column = columns[cell.column]!;
      const { key } = cell.item;
      const thing = itemThing(sheet, cell.item, {
        x: column.x + indent,
        y: at,
        w: column.w - indent,
      });
      const box = sheet.put({ ...thing, column: cell.column });
      const pin: Point = [box.x + TETHER_X, at];
      sheet.note(`${key}#use`, labels[i]!, [pin[0] + LABEL_X, at - labels[i]!.h - 2]);
      sheet.blocks.push({ ...box, w: column.w - indent, y: free - 2, h: at - free + box.h + 2 });
      y = Math.max(y, at + box.h);
      if (cell.users.length > 0) sheet.signs.push({ id: `${key}#pin`, shape: 'pin', at: pin });
      for (const user of cell.users) {
        const n = user.column === cell.column && cell.row === 0 ? 0 : (started.get(user) ?? 0) + 1;
        if (n > 0) started.set(user, n);
        // The first tether that turns left starts left of the straight one, so that they do not cross.
        const start = user.port(n === 1 && cell.column < user.column ? -1 : n);
        const end = verticalPort(pin, free - 4, []);
        const from = user.workload.key;
        const tone = tetherTone(sheet, from, key);
        sheet.tethers.push({ from, to: key, ports: [start, end], look: 'tether', tone });
      }
    }
  }
  return y;
}

/** Draws the items of one card right below it, as in a single column. Returns the lower edge. */
export function drawOwnShelf(sheet: Sheet, card: Card, top: number): number {
  const { workload, box: above } = card;
  let y = top;
  for (const item of shelfItems(sheet, [workload], false)) {
    const isRepeated = sheet.things.some((thing) => thing.key === item.key);
    const id = isRepeated ? `${item.key}#${workload.key}` : item.key;
    const thing = itemThing(sheet, item, {
      x: above.x + TETHER_X,
      y: sheet.held(`${item.key} of ${workload.key}`, y + 8),
      w: above.w - TETHER_X,
    });
    const how = rich(howUsed(sheet, usesOf(workload, item.key)), 'dim');
    const about = item.uid && item.kind !== CLAIM ? [] : aboutItem(sheet, item);
    const text = wrap([[span(item.name, 'label')], about, how], above.w - TETHER_X - BESIDE_TEXT);
    const h = sheet.isTerse ? thing.box.h : Math.max(OWN_ITEM_H, text.h + 10);
    const box = { ...thing.box, w: above.w - TETHER_X, h };
    sheet.put({ ...thing, id, box, text: sheet.isTerse ? thing.text : text, column: 0 });
    y = box.y + box.h;
    if (usesOf(workload, item.key).length === 0) continue;
    const x = above.x + TETHER_X / 2;
    const level = box.y + Math.min(OWN_ITEM_H, h) / 2;
    const points: Wire['points'] = [
      [x, above.y + above.h],
      [x, level],
      [box.x, level],
    ];
    sheet.wires.push({
      id,
      points,
      look: 'tether',
      tone: tetherTone(sheet, workload.key, item.key),
    });
  }
  return y;
}
