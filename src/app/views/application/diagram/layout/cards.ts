import type { AppGauge, AppWorkload } from '../../../../../protocol/application.ts';
import type { Rect } from '../../../../base/kit/geometry.ts';
import type { Thing } from './Drawing.ts';
import { type Sheet, toneOf } from './Sheet.ts';
import { GAUGE_TILES, TILES_MAX } from './Slots.ts';
import { countOf, spokenWorkload } from './spoken.ts';
import { span, widthOf, wrap } from './text.ts';
import { drawPods, pitchOf, type Seat, slotCount, tileOf } from './tiles.ts';

const PADDING = 10;
/** The room between a card's edge and its tiles. */
const TILE_INSET = 8;
/** What the paddings add to the text of a card's head. */
const AROUND_HEAD = { usual: 19, flat: 15 };
/** The room between a card's name and its count. */
const COUNT_GAP = 6;
/** What a gauge's bar adds to its texts, and the room below it. */
const GAUGE = { bar: 15, below: 7 };
const BELOW_PLAYED = 5;

export interface Card {
  readonly workload: AppWorkload;
  readonly box: Rect;
  readonly seats: readonly Seat[];
  /** The y of its first tile's wires. */
  readonly first: number;
  /** The lower edge of the room that it may grow into. */
  readonly end: number;
}

/** Returns what a workload has in common at every size. */
export function workloadThing(sheet: Sheet, w: AppWorkload) {
  return {
    id: w.key,
    key: w.key,
    uid: w.uid,
    chip: sheet.setting.chip(sheet.ns.name, w.name),
    label: spokenWorkload(w, sheet.setting),
  } satisfies Partial<Thing>;
}

function headOf(sheet: Sheet, w: AppWorkload, width: number) {
  const name = span(w.name, widthOf(span(w.name, 'title')) + 30 > width ? 'name' : 'title');
  const count = countOf(w, sheet.setting);
  // The room is that of the widest count, so that no line breaks anew when a Pod turns ready.
  const longest = widthOf(span(countOf({ ...w, ready: w.wanted }, sheet.setting), 'strong'));
  const isShort = count !== '' && widthOf(name) + longest + COUNT_GAP > width;
  const fitting = widthOf(name, span(count, 'strong')) + COUNT_GAP <= width || w.ready <= w.wanted;
  const long = fitting ? count : sheet.setting.t('count.bare', { ready: w.ready });
  const aside = wrap([[span(isShort ? `${w.ready}/${w.wanted}` : long, 'strong')]], width);
  const kept = isShort ? widthOf(span(`${w.wanted}/${w.wanted}`, 'strong')) : longest;
  const title = wrap([[name]], width - kept - COUNT_GAP);
  const image = w.image.replace(/@.*/, '').replace(/.*\//, '');
  const kind = span(`${w.kind} · `, 'plain');
  const fits = widthOf(kind, span(image, 'code')) <= width + 6;
  const about = fits
    ? [[kind, span(image, 'code')]]
    : [[span(w.kind, 'plain')], [span(image, 'code')]];
  const rest = wrap([...about, [span(w.schedule, 'code')]], width + 6);
  const lines = [...title.lines, ...rest.lines];
  return { aside, text: { lines, w: Math.max(title.w, rest.w), h: title.h + rest.h } };
}

function gaugeOf(sheet: Sheet, g: AppGauge, width: number) {
  const { t } = sheet.setting;
  const keeps = t('gauge.keeps', { min: g.min, max: g.max });
  const now = `${g.metric} ${g.current || '?'}`;
  const target = t('gauge.target', { target: g.target });
  const isOver = (g.ratio ?? 0) > 1;
  const value = span(`${now} · `, isOver ? 'strong' : 'plain', isOver ? 'amber' : undefined);
  return {
    text: wrap([[span('HPA ', 'strong'), span(keeps, 'dim')]], width),
    aside: wrap([[value, span(target, 'dim')]], width),
    label: `HorizontalPodAutoscaler ${g.name}, ${keeps}, ${now}, ${target}`,
  };
}

function drawGauge(sheet: Sheet, w: AppWorkload, at: Omit<Rect, 'h'>, column: number): number {
  if (!w.gauge) return 0;
  const { key, uid, ratio } = w.gauge;
  const texts = gaugeOf(sheet, w.gauge, at.w);
  const box = { ...at, h: texts.text.h + texts.aside.h + GAUGE.bar };
  const tone = toneOf(sheet.setting.findings.filter((f) => f.object === key || f.other === key));
  const look = ratio === undefined ? 'empty' : ratio > 1 ? 'over' : '';
  const fill = Math.min(1, (ratio ?? 0) / 2);
  const place = { box, column, level: 3, within: w.key };
  sheet.put({ id: key, key, uid, shape: 'gauge', tone, look, fill, ...texts, ...place });
  return box.h + GAUGE.below;
}

/** Draws the last line of a card that a stand-in plays, and returns its height. */
function drawPlayed(sheet: Sheet, w: AppWorkload, at: Omit<Rect, 'h'>): number {
  if (!w.isPlayed) return 0;
  const text = wrap([[span(sheet.setting.t('played'), 'dim')]], at.w);
  sheet.put({
    id: `${w.key}#played`,
    shape: 'note',
    box: { ...at, h: text.h },
    text,
    column: -1,
    within: w.key,
  });
  return text.h + BELOW_PLAYED;
}

/** Draws a card with its Pods. Room is kept for `kept` tiles, or for more while it uses them. */
export function drawCard(
  sheet: Sheet,
  w: AppWorkload,
  { x, y, w: width, column }: Omit<Rect, 'h'> & { column: number },
  kept: number,
): Card {
  const tiles = { x: x + TILE_INSET, w: width - 2 * TILE_INSET };
  const pitch = pitchOf(sheet, w, tiles.w);
  if (w.kind === 'Pod') {
    const { seats } = drawPods(sheet, w, { ...tiles, y, h: pitch, pitch, column });
    const box = { x: tiles.x, y, w: tiles.w, h: pitch - 6 };
    return { workload: w, box, seats, first: y + 21, end: y + box.h };
  }
  const head = headOf(sheet, w, width - 2 * PADDING);
  const top = y + head.text.h + sheet.sized(AROUND_HEAD);
  const most = TILES_MAX - (w.gauge ? GAUGE_TILES : 0);
  const rows = Math.min(most, Math.max(kept, slotCount(sheet, w)));
  const room = { ...tiles, y: top, h: rows * pitch, pitch, column };
  const index = sheet.things.length;
  const { seats, h } = drawPods(sheet, w, room);
  const below = { x: x + PADDING, y: top + h, w: width - 2 * PADDING };
  const gauge = drawGauge(sheet, w, below, column);
  const foot = gauge + drawPlayed(sheet, w, { ...below, y: below.y + gauge });
  const box = { x, y, w: width, h: top - y + h + foot + 2 };
  const inside = sheet.things.splice(index);
  sheet.put({ ...workloadThing(sheet, w), ...head, shape: 'card', box, column, workload: w });
  sheet.things.push(...inside);
  return {
    workload: w,
    box,
    seats,
    first: top + tileOf(sheet, w).h / 2,
    end: top + room.h + foot + 2,
  };
}
