import type { AppNamespace, AppPod, AppWorkload } from '../../../../../protocol/application.ts';
import { podNameEnd, shortPodName } from '../../../../../protocol/podName.ts';
import type { Rect } from '../../../../base/kit/geometry.ts';
import { podMark } from '../../../../base/graph/podMark.ts';
import { shortName } from '../../../../base/kit/shortName.ts';
import { refusedKey } from '../../Places.ts';
import { valueSpan } from './changeText.ts';
import type { Thing } from './Drawing.ts';
import { nameInKey } from './keys.ts';
import { type Sheet, toneOf } from './Sheet.ts';
import { ordinalOf, tilesMaxOf } from './Slots.ts';
import { podReason, spokenPod } from './spoken.ts';
import { type Span, span, type Text, type Tone, widthOf, wrap } from './text.ts';

const TILE = { h: 42, gap: 6 };
const FLAT_TILE = { h: 28, gap: 4 };
const CROSSES_MAX = 6;
/** More slots of missing Pods than any card has room for. The rest is only counted. */
const EMPTY_SLOTS_MAX = 1_000;
const MARK = 22;
const MARK_PITCH = 24;
/** What the socket, the chip and the mark take of a tile's width. */
const SOCKET_W = 19;
export const CHIP_W = 27;
const MARK_W = 18;
const PADDING = 17;
const TONES: Partial<Record<AppPod['class'], Tone>> = {
  failed: 'red',
  waiting: 'amber',
  progress: 'blue',
};
/** The kinds that should have `wanted` Pods at all times. */
const COUNTED = new Set(['Deployment', 'ReplicaSet', 'StatefulSet', 'ReplicationController']);

/** A Pod with the row of the card in which it is drawn. */
export interface Seat {
  readonly pod: AppPod;
  readonly box: Rect;
  /** The y at which wires meet it. */
  readonly y: number;
  readonly isTile: boolean;
}

export const isTroubled = (pod: AppPod): boolean =>
  pod.class === 'failed' || pod.class === 'waiting' || pod.class === 'unknown';

/** Returns the claims on the shelf that a StatefulSet made for the Pods that it should have. */
export function ownClaims({ shelf }: AppNamespace, w: AppWorkload): string[] {
  if (w.kind !== 'StatefulSet') return [];
  const isOwn = (name: string): boolean =>
    ordinalOf(name) < w.wanted && name.endsWith(`-${w.name}-${ordinalOf(name)}`);
  const made = shelf.filter((i) => i.kind === 'PersistentVolumeClaim' && isOwn(i.name));
  return [...new Set([...made.map((item) => item.key), ...w.pods.flatMap((pod) => pod.claims)])];
}

function claimLine(sheet: Sheet, key: string): Span[] {
  const isBound = sheet.ns.shelf.find((item) => item.key === key)?.phase === 'Bound';
  const tone = toneOf(sheet.findingsAt(key));
  return [span(isBound ? 'bound' : 'unbound', 'disk', tone), span(nameInKey(key), 'code', tone)];
}

function nameLine(pod: AppPod, w: AppWorkload, width: number): Span[] {
  const end = podNameEnd(pod.name, w.name);
  // A Pod of a draft may have no name yet.
  const whole = pod.name ? span(pod.name, 'id') : span('Pod', 'dim');
  const name = end ? { ...span(end, 'suffix'), copies: pod.name } : whole;
  const version = span(shortName(pod.version, 14), pod.updated ? 'updated' : 'version');
  if (pod.version) return [name, span(' ', 'dim'), version];
  if (!pod.name) return [name];
  const kind = end ? { ...span(w.name, 'stem'), copies: pod.name } : span('Pod ', 'dim');
  // After its workload's name, a name that omits nothing has no ellipsis.
  const rest = end ? { ...name, text: shortPodName(pod.name, w.name).slice(w.name.length) } : name;
  return widthOf(kind, rest) <= width ? [kind, rest] : [name];
}

const changedAddress = ({ setting }: Sheet, key: string) =>
  setting.changes.objects.get(key)?.address;

/** Returns the height of a tile's first row, and the gap below the tile. */
export function tileOf(sheet: Sheet, w: AppWorkload): typeof TILE {
  if (!sheet.isFlat || w.kind === 'Pod' || w.kind === 'StatefulSet') return TILE;
  const hasLine = ({ key, labels }: AppPod) => labels?.length ?? changedAddress(sheet, key);
  return w.pods.some(hasLine) ? TILE : FLAT_TILE;
}

/** Returns the text of a flat tile, which has no node: one line if that fits, else two dense ones. */
function flatText(name: readonly Span[], reason: Span, inner: number) {
  const line = reason.text ? [...name, span(' ', 'dim'), reason] : name;
  const width = inner - MARK_W;
  if (widthOf(...line) <= width)
    return { text: wrap([line], width), isWide: widthOf(...line) > width - CHIP_W };
  const choices = [[name, [reason]], [[name[0]!], [reason]], [[reason]]];
  const texts = choices.map((lines) => wrap(lines, reason.text ? inner + 4 : width));
  return {
    text: texts.find((text) => text.lines.length <= 2) ?? wrap([name], width),
    isWide: true,
  };
}

/** Returns a Pod's labels in one line, shortened to fit. */
function labelSpan({ labels = [] }: AppPod, width: number): Span | undefined {
  if (labels.length === 0) return undefined;
  const short = labels.map((label) => label.replace(/.*\//, '…'));
  const more = labels.length > 1 ? ` +${labels.length - 1}` : '';
  const texts = [labels.join(), short.join(), short[0]! + more, shortName(short[0]!, 12) + more];
  return texts.map((text) => span(text, 'version')).find((one) => widthOf(one) <= width);
}

/** Returns the mark of a replacement's address, with the old one if both fit. */
function addressSpan(sheet: Sheet, { key }: AppPod, width: number): Span | undefined {
  const address = changedAddress(sheet, key);
  if (!address?.now) return undefined;
  const both = valueSpan(address, sheet.setting);
  return widthOf(both) <= width ? both : valueSpan({ now: address.now }, sheet.setting);
}

/** Returns a tile's text. A long text takes the place of the chip. */
function tileText(sheet: Sheet, pod: AppPod, w: AppWorkload, width: number) {
  const inner = width - PADDING - (pod.sockets.length > 0 ? SOCKET_W : 0);
  const whole = podReason(pod, sheet.setting);
  // In a narrow tile, the longest status would take two lines.
  const fits = widthOf(span(whole, 'plain')) <= inner - MARK_W;
  const reason = fits ? whole : whole.replace(/CreateContainer(?=Config)/, '…');
  const labels = pod.address ? undefined : labelSpan(pod, inner);
  const marked = reason ? undefined : (addressSpan(sheet, pod, inner) ?? labels);
  const state = [
    marked ??
      span(
        reason || pod.address || pod.node,
        reason || pod.address ? 'plain' : 'dim',
        TONES[pod.class],
      ),
  ];
  const claims = pod.claims.map((key) => claimLine(sheet, key));
  const narrow = inner - CHIP_W - MARK_W;
  if (tileOf(sheet, w) === FLAT_TILE)
    return flatText(nameLine(pod, w, reason ? 0 : narrow), { ...state[0]!, text: reason }, inner);
  const text = wrap([nameLine(pod, w, narrow), state, ...claims], narrow);
  if (text.lines.length <= 2 + claims.length) return { text, isWide: false };
  const head = wrap([nameLine(pod, w, inner - MARK_W)], inner - MARK_W);
  const rest = wrap([state, ...claims], inner + 4);
  const lines = [...head.lines, ...rest.lines];
  return { text: { lines, w: Math.max(head.w, rest.w), h: head.h + rest.h }, isWide: true };
}

/** Returns the width beside a tile's text, if its chip and its mark are left out. */
export function freeWidth({ box, text, look }: Thing): number {
  return box.w - PADDING - (look?.includes('socketed') ? SOCKET_W : 0) - (text?.w ?? 0);
}

/** Returns the distance between a workload's tiles. It does not depend on the state of its Pods. */
export function pitchOf(sheet: Sheet, w: AppWorkload, width: number): number {
  const { h, gap } = tileOf(sheet, w);
  if (w.kind !== 'Pod' && w.kind !== 'StatefulSet') return h + gap;
  const inner = width - PADDING - SOCKET_W;
  const last = Math.max(0, w.wanted - 1);
  const name = span(w.kind === 'Pod' ? w.name : `${w.name}-${last}`, 'id');
  const claims = ownClaims(sheet.ns, w).filter((key) => ordinalOf(key) === 0);
  const disks = wrap(
    claims.map((key) => claimLine(sheet, key)),
    inner,
  );
  return wrap([[name]], inner - MARK_W).h + disks.h + h - 16 + gap;
}

function podThing(sheet: Sheet, pod: AppPod, w: AppWorkload) {
  const findings = sheet.findingsAt(w.key).filter((f) => f.pods.includes(pod.key));
  return {
    id: pod.key,
    key: pod.key,
    uid: pod.uid,
    action: { do: 'pod', target: pod.key },
    within: w.kind === 'Pod' ? undefined : w.key,
    level: w.kind === 'Pod' ? 2 : 3,
    mark: podMark(pod),
    condition: { class: pod.class, status: pod.status },
    label: spokenPod(pod, sheet.setting),
    tone: pod.class === 'failed' ? 'red' : isTroubled(pod) ? toneOf(findings) : undefined,
  } satisfies Partial<Thing>;
}

function tileLook(pod: AppPod, text: Text, box: Rect): string[] {
  return [
    pod.sockets.length > 0 ? 'socketed' : '',
    pod.version && pod.updated ? 'fresh' : '',
    text.h > box.h - 4 ? 'dense' : '',
  ];
}

/** Returns whether a Pod keeps its tile when others become marks. */
const standsOut = ({ setting }: Sheet, pod: AppPod | undefined): boolean =>
  pod !== undefined && (isTroubled(pod) || setting.brevity?.tiled?.has(pod.key) === true);

/** Splits the slots into tiles and marks. The Pods that stand out get the tiles first. */
function divide(
  sheet: Sheet,
  slots: readonly (AppPod | undefined)[],
  rows: number,
  perRow: number,
) {
  if (slots.length <= rows) return { tiles: slots, marks: [] };
  const troubled = slots.filter((pod) => standsOut(sheet, pod)).length;
  let count = rows - 1;
  while (count > troubled && slots.length - count > (rows - count) * perRow) count--;
  const [tiles, marks] = [slots.slice(0, count), slots.slice(count)];
  for (const [i, pod] of marks.entries()) {
    const free = standsOut(sheet, pod) ? tiles.findLastIndex((p) => !standsOut(sheet, p)) : -1;
    if (free >= 0) [tiles[free], marks[i]] = [pod, tiles[free]];
  }
  return { tiles, marks };
}

const isRefused = ({ setting }: Sheet, w: AppWorkload): boolean =>
  setting.ruleRoom?.refused.includes(w.key) === true;

/** Returns how many slots a workload uses, with those of its missing Pods unless these were refused. Gaps at the end are none. */
function slotCount(sheet: Sheet, w: AppWorkload): number {
  const taken = sheet.setting.slots(w).findLastIndex((key) => key !== '') + 1;
  return isRefused(sheet, w) ? taken : Math.max(1, taken, COUNTED.has(w.kind) ? w.wanted : 0);
}

/** Returns the number of rows that a card has room for, which is at least `kept`. */
export function rowsFor(sheet: Sheet, w: AppWorkload, kept: number): number {
  const refused = Number(isRefused(sheet, w));
  const rows = Math.min(tilesMaxOf(w), Math.max(kept, slotCount(sheet, w) + refused));
  if (!sheet.setting.brevity?.tiled) return rows;
  const keys = sheet.setting.slots(w);
  // An outline is never a mark.
  if (keys.some((key) => isGone(sheet, w, key))) return rows;
  return Math.min(rows, w.pods.filter((pod) => standsOut(sheet, pod)).length + 1 + refused);
}

/** Returns whether a slot is kept for a deleted Pod. */
function isGone({ setting }: Sheet, w: AppWorkload, key: string): boolean {
  const is = setting.changes.objects.get(key)?.is;
  return is !== undefined && is !== 'new' && !w.pods.some((pod) => pod.key === key);
}

interface Room extends Rect {
  readonly column: number;
  readonly pitch: number;
}

function drawSlot(sheet: Sheet, w: AppWorkload, box: Rect, i: number): void {
  const { t } = sheet.setting;
  const isMissing = COUNTED.has(w.kind) && w.pods.length < w.wanted;
  if (isRefused(sheet, w) || w.kind === 'Pod') return;
  const isEmpty = i === 0 && w.pods.length === 0 && !isMissing;
  if (!isMissing && !isEmpty) return;
  const says = isEmpty ? t(w.kind === 'CronJob' ? 'noRun' : 'noPods') : '';
  const tone = toneOf(sheet.findingsAt(w.key).filter((f) => f.pods.length === 0 && !f.other));
  const text = wrap([[span(says, 'dim')]], box.w - PADDING);
  sheet.put({ id: `${w.key}#slot${i}`, shape: 'slot', box, text, tone, column: -1, within: w.key });
}

/** Puts a deleted Pod into its slot, where `markChanges` makes an outline of it. */
function drawGone(
  sheet: Sheet,
  w: AppWorkload,
  key: string,
  { column, ...box }: Rect & { column: number },
): void {
  const place = w.kind === 'Pod' ? {} : { within: w.key, level: 3 };
  sheet.vacant.add(key);
  sheet.put({ id: key, key, shape: 'tile', box, column, ...place });
}

/** Draws a cross on a tile's upper edge for each failed probe that led to its restart. */
function drawProbeCrosses(sheet: Sheet, { key }: AppPod, box: Rect): void {
  const finding = sheet.setting.findings.find((f) => f.failedProbes && f.pods.includes(key));
  if (!finding) return;
  const size = Math.min(finding.failedProbes!, CROSSES_MAX);
  // The status icon is in the corner, and the Pod's name is just below the edge.
  const at = [box.x + box.w - 24, box.y - 2] as const;
  sheet.signs.push({ id: `${key}#probes`, shape: 'probes', at, size, tone: finding.tone });
}

function drawMarks(
  sheet: Sheet,
  w: AppWorkload,
  { pods, tiled }: Readonly<Record<'pods' | 'tiled', readonly (AppPod | undefined)[]>>,
  room: Room,
) {
  const across = Math.floor(room.w / MARK_PITCH);
  const places = across * Math.floor(room.h / MARK_PITCH);
  const shown = pods.length > places ? places - 2 : pods.length;
  const boxAt = (i: number): Rect => ({
    x: room.x + 2 + (i % across) * MARK_PITCH,
    y: room.y + Math.floor(i / across) * MARK_PITCH,
    w: MARK,
    h: MARK,
  });
  const more = { ...boxAt(shown), w: MARK + MARK_PITCH };
  // A gap counts only as the slot of a missing Pod, and not as that of a deleted one.
  const drawn = [...tiled, ...pods.slice(0, shown)];
  const existing = w.pods.length - drawn.filter(Boolean).length;
  const isCounted = COUNTED.has(w.kind) && !isRefused(sheet, w);
  const count = Math.max(
    existing,
    isCounted && w.pods.length < w.wanted ? w.wanted - drawn.length : 0,
  );
  if (shown < pods.length && count > 0) {
    const text = wrap([[span(`+${count}`, 'strong')]], more.w);
    sheet.put({ id: `${w.key}#more`, shape: 'note', box: more, text, column: -1, within: w.key });
  }
  const seats = pods.flatMap((pod, i): Seat[] => {
    const box = i < shown ? boxAt(i) : more;
    const look = pod?.version && pod.updated ? 'fresh' : '';
    if (i >= shown && pod) sheet.boxes.set(pod.key, box);
    else if (pod)
      sheet.put({ ...podThing(sheet, pod, w), shape: 'mark', box, look, column: room.column });
    else if (w.pods.length < w.wanted && i < shown) drawSlot(sheet, w, box, -1 - i);
    return pod ? [{ pod, box, y: box.y + MARK / 2, isTile: false }] : [];
  });
  return { seats, h: Math.ceil(Math.min(pods.length, places) / across) * MARK_PITCH };
}

/** Draws the Pods of a workload into the room kept for them, and returns the height that they use. */
export function drawPods(sheet: Sheet, w: AppWorkload, room: Room): { seats: Seat[]; h: number } {
  const byKey = new Map(w.pods.map((pod) => [pod.key, pod]));
  const keys = sheet.setting.slots(w);
  const tile = tileOf(sheet, w);
  const all = slotCount(sheet, w);
  const slots = Array.from({ length: Math.min(all, keys.length + EMPTY_SLOTS_MAX) }, (_, i) =>
    byKey.get(keys[i] ?? ''),
  );
  const perRow = Math.floor(room.w / MARK_PITCH) * Math.floor(room.pitch / MARK_PITCH);
  const forRefused = isRefused(sheet, w) ? room.pitch : 0;
  const rows = Math.round((room.h - forRefused) / room.pitch);
  const { tiles, marks } = divide(sheet, slots, rows, perRow);
  const seats = tiles.flatMap((pod, i): Seat[] => {
    const box = { x: room.x, y: room.y + i * room.pitch, w: room.w, h: room.pitch - tile.gap };
    const key = w.kind === 'Pod' ? w.key : (keys[i] ?? '');
    if (!pod && isGone(sheet, w, key)) drawGone(sheet, w, key, { ...box, column: room.column });
    else if (!pod) drawSlot(sheet, w, box, i);
    if (!pod) return [];
    const { text, isWide } = tileText(sheet, pod, w, room.w);
    const chip = isWide ? undefined : sheet.setting.chip(sheet.ns.name, w.name);
    const look = [...tileLook(pod, text, box), isWide && 'wide', w.kind === 'Pod' && 'bare']
      .filter(Boolean)
      .join(' ');
    sheet.put({
      ...podThing(sheet, pod, w),
      shape: 'tile',
      box,
      text,
      chip,
      look,
      column: room.column,
    });
    drawProbeCrosses(sheet, pod, box);
    return [{ pod, box, y: box.y + tile.h / 2, isTile: true }];
  });
  const used = tiles.length * room.pitch;
  const rest = drawMarks(
    sheet,
    w,
    { pods: marks, tiled: tiles },
    { ...room, y: room.y + used, h: room.h - used - forRefused },
  );
  for (const { pod, box } of [...seats, ...rest.seats]) {
    for (const claim of pod.claims) sheet.boxes.set(claim, box);
  }
  if (forRefused > 0) {
    const box = { x: room.x, y: room.y + used + rest.h, w: room.w, h: room.pitch - tile.gap };
    sheet.boxes.set(refusedKey(w.key), box);
  }
  return { seats: [...seats, ...rest.seats], h: used + rest.h + forRefused };
}
