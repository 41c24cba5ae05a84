import type { AppEntrance, AppRoute } from '../../../../../protocol/application.ts';
import type { Rect } from '../../../../base/kit/geometry.ts';
import type { Thing } from './Drawing.ts';
import { nameInKey } from './keys.ts';
import {
  LANE,
  leftPort,
  rightPort,
  toneOf,
  type Column,
  type Sheet,
  verticalPort,
} from './Sheet.ts';
import { spokenEntrance } from './spoken.ts';
import { type Span, span, type Text, widthOf, wrap } from './text.ts';

/** The disc, the button and the paddings of an entrance or a pill. */
export const BESIDE_TEXT = 94;
/** The x of a disc's centre in its entrance or pill. */
export const DISC_X = 26;
/** The least width of an entrance or a pill that has the room. */
export const USUAL_W = 204;
const WIDTH_MAX = 460;
/** Entrances stand side by side only in columns of this width. */
const IN_ROW_W = 190;
const LEAST_H = { usual: 64, flat: 44 };
/** The paddings above and below the text, together. */
const AROUND_TEXT = { usual: 12, flat: 9 };
/** The room that stays free at the right of the frame. */
const RIGHT_MARGIN = 36;
/** How far the browser's wire runs straight above an entrance. */
const STUB_ABOVE = 4;
/** The note about the controller: its distance from the entrance, and the least width of its text. */
const NOTE = { gap: 14, least: 136 };
/** The lanes for wires between two entrances, and below the last. */
const LANES_BETWEEN = 3;
const LANES_BELOW = { usual: 2, flat: 1 };

function routeLine({ setting }: Sheet, key: string, { path, service, port }: AppRoute): Span[] {
  const part = { key, is: 'backend', text: `${nameInKey(service)}:${port}` } as const;
  const backend = nameInKey(service) ? ` → ${part.text}` : '';
  // A slash alone would read as the end of the host above it.
  const word = span(path === '/' ? `${setting.t('path')} ` : '', 'dim');
  return [word, span(path || '*', 'id'), { ...span(backend, 'address'), part }];
}

/** A host with TLS has a lock, and the name of its certificate's Secret. */
function hostLine(sheet: Sheet, { key, tls }: AppEntrance, host: string): Span[] {
  const { t, reached } = sheet.setting;
  const name = host ? span(host, 'address') : span(t('anyHost'), 'dim');
  const secret = tls?.find((entry) => entry.host === host)?.secret;
  if (secret === undefined) return [name];
  const tone = toneOf(sheet.findingsAt(key).filter((f) => f.other === secret));
  const source = secret && !reached ? `  Secret ${nameInKey(secret)}` : '';
  return [span('lock', 'lock'), name, span(source, 'dim', tone)];
}

function routeLines(sheet: Sheet, e: AppEntrance): Span[][] {
  const { routes } = e;
  const hosts = [...new Set(routes.map((r) => r.host))];
  return hosts.flatMap((host) => [
    hostLine(sheet, e, host),
    ...(sheet.setting.reached
      ? []
      : routes.filter((r) => r.host === host).map((r) => routeLine(sheet, e.key, r))),
  ]);
}

/** Returns what an entrance has in common at every size. */
function entranceThing(sheet: Sheet, e: AppEntrance): Omit<Thing, 'box' | 'column'> {
  const isOff = e.controller === '' && !sheet.setting.reached;
  return {
    id: e.key,
    key: e.key,
    uid: e.uid,
    shape: 'entrance',
    icon: 'entrance',
    look: isOff ? 'off' : '',
    tone: isOff ? undefined : toneOf(sheet.findingsAt(e.key)),
    label: spokenEntrance(e, sheet.setting),
  };
}

/** Returns the lines of an entrance. A flat one has its host beside its name, and all paths in one line. */
function linesOf(sheet: Sheet, e: AppEntrance, width: number): Span[][] {
  const head = [span(`${e.name} `, 'name'), span('Ingress', 'dim')];
  const lines = routeLines(sheet, e);
  const [host = [], ...paths] = lines;
  const apart = span('   ', 'dim');
  const flat = [
    [...head, apart, ...host],
    paths.flatMap((path, i) => (i > 0 ? [apart, ...path] : path)),
  ];
  const hasOneHost = e.routes.every((route) => route.host === e.routes[0]!.host);
  const fits = flat.every((spans) => widthOf(...spans) <= width);
  return sheet.isFlat && hasOneHost && fits ? flat : [head, ...lines];
}

function drawEntrance(
  sheet: Sheet,
  e: AppEntrance,
  column: Column,
  at: { y: number; w: number },
): Rect {
  const { x } = column;
  const y = sheet.held(e.key, at.y);
  const room = at.w - BESIDE_TEXT;
  const text = wrap(linesOf(sheet, e, room), room);
  const least = sheet.sized(LEAST_H);
  const w = sheet.held(`${e.key} width`, Math.max(Math.min(USUAL_W, at.w), text.w + BESIDE_TEXT));
  const box = { x, y, w, h: Math.max(least, text.h + sheet.sized(AROUND_TEXT)) };
  sheet.put({ ...entranceThing(sheet, e), box, text, column: column.index, sends: true });
  sheet.blocks.push(box);
  const bottom = y + box.h;
  sheet.ins.set(e.key, leftPort(column, x, y + least / 2));
  if (sheet.setting.stacked)
    sheet.tops.set(e.key, verticalPort([x + DISC_X, y], y - STUB_ABOVE, []));
  sheet.outs.set(e.key, verticalPort([x + DISC_X, bottom], bottom + LANE, column.before));
  return box;
}

function controllerNote({ setting }: Sheet, { controller }: AppEntrance, width: number): Text {
  return wrap([[span(setting.t('servedBy', { name: controller }), 'dim')]], width);
}

function drawController(sheet: Sheet, e: AppEntrance, box: Rect): void {
  const { reached, findings, hasPathRule } = sheet.setting;
  const x = box.x + box.w + NOTE.gap;
  const room = sheet.width - RIGHT_MARGIN - x;
  // Callouts and rules need the room of the note.
  if (!e.controller || reached || hasPathRule || findings.length > 0 || room < NOTE.least) return;
  const note = controllerNote(sheet, e, room);
  const y = box.y + (Math.min(box.h, LEAST_H.usual) - note.h) / 2;
  sheet.blocks.push(sheet.note(`${e.key}#by`, note, [x, y]));
}

/** Draws the entrances from `top`, in a flat frame side by side, and returns their lower edge. With a `width`, a card is beside them. */
export function drawEntrances(
  sheet: Sheet,
  columns: readonly Column[],
  top: number,
  width?: number,
): number {
  const { entrances } = sheet.ns;
  const fitsRow = entrances.every((_, i) => (columns[i]?.w ?? 0) >= IN_ROW_W);
  if (sheet.isFlat && entrances.length > 1 && fitsRow) {
    const boxes = entrances.map((e, i) =>
      drawEntrance(sheet, e, columns[i]!, { y: top, w: columns[i]!.w }),
    );
    return sheet.gap(top + Math.max(...boxes.map((box) => box.h)), LANES_BELOW.flat);
  }
  const w = width ?? Math.min(sheet.width - columns[0]!.x - RIGHT_MARGIN, WIDTH_MAX);
  let y = top;
  for (const e of entrances) {
    const box = drawEntrance(sheet, e, columns[0]!, { y, w });
    if (!width) drawController(sheet, e, box);
    const isLast = e === entrances.at(-1);
    y = sheet.gap(box.y + box.h, isLast ? sheet.sized(LANES_BELOW) : LANES_BETWEEN);
  }
  return y;
}

/** Returns the width of a column in which the entrances need not break their lines. */
export function entrancesWidth(sheet: Sheet): number {
  const room = WIDTH_MAX - BESIDE_TEXT;
  const widths = sheet.ns.entrances.map((e) => wrap(linesOf(sheet, e, room), room).w);
  return Math.max(IN_ROW_W, Math.ceil(Math.max(...widths)) + BESIDE_TEXT);
}

/** Draws the entrances in a column at the left of the Services, and returns their lower edge. */
export function drawEntrancesBeside(sheet: Sheet, column: Column, top: number): number {
  const nearest = sheet.things.find((thing) => thing.shape === 'pill' && thing.column === 0);
  const level = sheet.ins.get(nearest?.id ?? '')?.stub[0]![1] ?? 0;
  // The wire to the nearest Service runs straight, and does not arrive from above.
  if (nearest) sheet.tops.delete(nearest.id);
  const half = sheet.sized(LEAST_H) / 2;
  let y = Math.max(top, level - half);
  for (const e of sheet.ns.entrances) {
    const box = drawEntrance(sheet, e, column, { y, w: column.w });
    sheet.outs.set(e.key, rightPort(column, box.x + box.w, box.y + half));
    y = box.y + box.h + NOTE.gap;
    // The path that a request has matched is drawn below its entrance.
    if (!e.controller || sheet.setting.reached || sheet.setting.brevity?.tiled) continue;
    const note = sheet.note(`${e.key}#by`, controllerNote(sheet, e, column.w), [box.x, y]);
    sheet.blocks.push(note);
    y += note.h + NOTE.gap;
  }
  return y;
}
