import type { AppGauge, AppWorkload } from '../../../../../protocol/application.ts';
import { podMark } from '../../../../base/graph/podMark.ts';
import type { Rect } from '../../../../base/kit/geometry.ts';
import { fieldSpans } from './changeText.ts';
import type { Thing } from './Drawing.ts';
import { type Sheet, toneOf } from './Sheet.ts';
import { countOf, ownedBy, spokenWorkload } from './spoken.ts';
import { type Span, span, widthOf, wrap } from './text.ts';
import { drawPods, pitchOf, rowsFor, type Seat, tileOf } from './tiles.ts';

const PADDING = 10;
/** The room between a card's edge and its tiles. */
const TILE_INSET = 8;
/** What the paddings add to the text of a card's head. */
const AROUND_HEAD = { usual: 19, flat: 15 };
/** The room between a card's name and its count. */
const COUNT_GAP = 6;
/** What a gauge's bar adds to its texts, and the room below it. */
const GAUGE = { bar: 15, below: 7 };
const BELOW_FOOT = 5;
/** Further changed fields are only counted. */
const FIELDS_MAX = 2;

/** How far below the top of a Pod without a card its wires are. */
export const LONE_POD_WIRE = 21;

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
function workloadThing(sheet: Sheet, w: AppWorkload) {
  return {
    id: w.key,
    key: w.key,
    uid: w.uid,
    chip: sheet.setting.chip(sheet.ns.name, w.name),
    label: spokenWorkload(w, sheet.setting),
  } satisfies Partial<Thing>;
}

/** Returns the line of a card's first changed field, which takes the place of its image; undefined if none fits. */
function changedLine(sheet: Sheet, w: AppWorkload, width: number): Span[] | undefined {
  const fields = sheet.fieldsOf(w.key);
  const field = fields.find(({ name }) => name === 'image') ?? fields[0];
  const line = field && fieldSpans(field, width, sheet.setting);
  if (!line || widthOf(...line) > width) return undefined;
  sheet.marked.add(field);
  return line;
}

function headOf(sheet: Sheet, w: AppWorkload, width: number) {
  const name = span(w.name, widthOf(span(w.name, 'title')) + 30 > width ? 'name' : 'title');
  const count = countOf(w, sheet.setting);
  // The room is that of the widest count, so that no line breaks anew when a Pod turns ready.
  const longest = widthOf(
    span(countOf({ ...w, pods: [], ready: w.wanted }, sheet.setting), 'strong'),
  );
  const needed = sheet.setting.draft ? widthOf(span(count, 'strong')) : longest;
  const isShort = count !== '' && widthOf(name) + needed + COUNT_GAP > width;
  const fitting = widthOf(name, span(count, 'strong')) + COUNT_GAP <= width || w.ready <= w.wanted;
  const long = fitting ? count : sheet.setting.t('count.bare', { ready: w.ready });
  const aside = wrap([[span(isShort ? `${w.ready}/${w.wanted}` : long, 'strong')]], width);
  const kept = isShort ? widthOf(span(`${w.wanted}/${w.wanted}`, 'strong')) : needed;
  const title = wrap([[name]], width - kept - COUNT_GAP);
  const image = w.image.replace(/@.*/, '').replace(/.*\//, '');
  const kind = span(`${w.kind} · `, 'plain');
  const room = width + 6;
  const isOneLine = widthOf(kind, span(image, 'code')) <= room;
  const changed = changedLine(sheet, w, room);
  const detail = changed ?? [span(image, 'code')];
  const alone = [span(w.kind, 'plain')];
  // A change replaces the kind before it takes a further line, which would move the Pods.
  const shared = widthOf(kind, ...detail) <= room ? [kind, ...detail] : detail;
  const about = isOneLine ? [image || changed ? shared : alone] : [alone, detail];
  const rest = wrap(
    [...about, [span(w.schedule, 'code')], [span(ownedBy(w, sheet.setting), 'dim')]],
    room,
  );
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
  const name = span('HPA ', 'strong');
  const brief = [name, value, span(target, 'dim')];
  const isBrief = sheet.isTerse && !sheet.setting.changes.objects.has(g.key);
  return {
    text: wrap([isBrief ? brief : [name, span(keeps, 'dim')]], width),
    aside: wrap(isBrief ? [] : [[value, span(target, 'dim')]], width),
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

/** Returns the lines of the changed fields that a card's head does not show. */
function furtherChanges(sheet: Sheet, w: AppWorkload, width: number): Span[][] {
  const all = sheet.fieldsOf(w.key);
  const rest = all.filter((field) => !sheet.marked.has(field));
  const lines = rest
    .slice(0, FIELDS_MAX - all.length + rest.length)
    .map((field) => fieldSpans(field, width, sheet.setting, true));
  for (const field of rest) sheet.marked.add(field);
  const count = all.length - FIELDS_MAX;
  return count > 0
    ? [...lines, [span(sheet.setting.t('moreChanges', { count }), 'dim', 'blue')]]
    : lines;
}

/** Draws lines at the foot of a card, and returns their height. */
function drawFoot(sheet: Sheet, id: string, lines: Span[][], at: Omit<Rect, 'h'>): number {
  const text = wrap(lines, at.w);
  if (text.h === 0) return 0;
  const box = { ...at, h: text.h };
  sheet.put({ id, shape: 'note', box, text, column: -1, within: id.split('#')[0] });
  return text.h + BELOW_FOOT;
}

/** Draws a card with its Pods. Room is kept for `kept` tiles, or for more while it uses them. */
export function drawCard(
  sheet: Sheet,
  w: AppWorkload,
  { x, y, w: width, column }: Omit<Rect, 'h'> & { column: number },
  kept: number,
): Card {
  const tiles = { x: x + TILE_INSET, w: width - 2 * TILE_INSET };
  const pitch = sheet.held(`${w.key} pitch`, pitchOf(sheet, w, tiles.w));
  if (w.kind === 'Pod') {
    const { seats } = drawPods(sheet, w, { ...tiles, y, h: pitch, pitch, column });
    const box = { x: tiles.x, y, w: tiles.w, h: pitch - 6 };
    return { workload: w, box, seats, first: y + LONE_POD_WIRE, end: y + box.h };
  }
  const head = headOf(sheet, w, width - 2 * PADDING);
  const top = y + sheet.held(`${w.key} head`, head.text.h) + sheet.sized(AROUND_HEAD);
  const room = { ...tiles, y: top, h: rowsFor(sheet, w, kept) * pitch, pitch, column };
  const index = sheet.things.length;
  const { seats, h: used } = drawPods(sheet, w, room);
  // A live card shrinks with its Pods. A still one is as high in all states.
  const h = sheet.setting.isFixed ? sheet.held(`${w.key} Pods`, used) : used;
  const below = { x: x + PADDING, y: top + h, w: width - 2 * PADDING };
  const gauge = drawGauge(sheet, w, below, column);
  // An audience has not met the term "stand-in", which the editor explains.
  const note = sheet.setting.isFixed ? 'simulated' : 'played';
  const hasImage = w.pods.length === 0 || w.pods.some((pod) => podMark(pod) !== 'imagepull');
  const played = w.isPlayed && hasImage ? [[span(sheet.setting.t(note), 'dim')]] : [];
  const foot = gauge + drawFoot(sheet, `${w.key}#played`, played, { ...below, y: below.y + gauge });
  const changed = drawFoot(sheet, `${w.key}#changes`, furtherChanges(sheet, w, below.w), {
    ...below,
    y: below.y + foot,
  });
  const box = { x, y, w: width, h: top - y + h + foot + changed + 2 };
  const inside = sheet.things.splice(index);
  sheet.put({ ...workloadThing(sheet, w), ...head, shape: 'card', box, column, workload: w });
  sheet.things.push(...inside);
  // No wire begins at an outline.
  const isFirstGone = sheet.vacant.has(inside[0]?.id ?? '');
  return {
    workload: w,
    box,
    seats,
    first: (isFirstGone ? seats[0]?.y : undefined) ?? top + tileOf(sheet, w).h / 2,
    // The lines of changes use the room that is kept for Pods first.
    end: Math.max(top + room.h + foot + 2, y + box.h),
  };
}
