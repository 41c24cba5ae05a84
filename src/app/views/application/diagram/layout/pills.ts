import type { AppCall, AppService } from '../../../../../protocol/application.ts';
import type { Point, Rect } from '../../../../base/kit/geometry.ts';
import { ownValue, valueSpan } from './changeText.ts';
import type { FieldChange } from './Changes.ts';
import type { Thing } from './Drawing.ts';
import { BESIDE_TEXT, DISC_X, USUAL_W } from './entrances.ts';
import { nameInKey } from './keys.ts';
import { type Column, leftPort, type Sheet, toneOf, verticalPort } from './Sheet.ts';
import { dropNote, shownCalls, spokenService } from './spoken.ts';
import { rich, type Span, span, type Text, widthOf, wrap } from './text.ts';
import type { Unit } from './units.ts';

/** Each further pill of a unit is indented, so that the wires of those above pass at its left. */
const INDENT = 24;
const NOTE_X = 38;
const NAMES_MAX = 2;
export const RADIUS = { usual: 26, flat: 22 };
/** The paddings above and below the text, together. */
const AROUND_TEXT = { usual: 14, flat: 9 };
/** The room that is kept above a pill for one line of its note, and the gap below that. */
export const CALL_NOTE = { h: 16, gap: 4 };
/** The room between a pill and its selector. */
const ABOVE_SELECTOR = { usual: 5, flat: 2 };
/** Where the wire of one of several pills begins: from the pill's left edge, and above its lower one. */
const SHARED_TRUNK = { x: 14, inset: 4 };
/** How far a card is from the left edge of its column, and in a column below `NARROW_W`. */
const CARD_X = { usual: 58, narrow: 50 };
const NARROW_W = 230;

/** The wire that leaves a pill downwards. */
export interface Trunk {
  readonly service: AppService;
  readonly x: number;
  readonly y: number;
  /** The right end of the pill. */
  readonly side: Point;
  /** Where it begins if it does not leave sideways. */
  readonly foot: Point;
  /** It leaves the pill at `side`, for a card beside the first. */
  readonly isSideways?: boolean;
}

/** Returns the width that a unit needs for the wires of more than two Services. */
export function indentOf(unit: Unit): number {
  return Math.max(0, unit.services.length - 2) * INDENT;
}

/** Returns how far a card is from the left edge of its column. */
export function cardOffset(column: Column, unit?: Unit): number {
  if (unit && unit.services.length > 1) return CARD_X.usual + indentOf(unit);
  return column.w < NARROW_W ? CARD_X.narrow : CARD_X.usual;
}

function callNote(sheet: Sheet, s: AppService, calls: readonly AppCall[], width: number): Span[] {
  const { t, reached, brevity, missesCalls } = sheet.setting;
  const own = shownCalls({ calls, reached }).filter((c) => c.service === s.key);
  const seen = own.filter((c) => c.first > 0);
  const [named] = own;
  if (!named || brevity?.isBare) return [];
  const dropped = dropNote(own, sheet.setting);
  if (dropped) return [span(dropped, 'plain')];
  if (sheet.isTerse) return [];
  if (seen.length === 0) {
    const values = { name: nameInKey(named.from), where: nameInKey(named.namedIn) };
    const usual = rich(t('namedIn', values), 'dim');
    const long = missesCalls ? usual : [...usual, span(`, ${t('noCall')}`, 'dim')];
    const short = rich(t('namedInShort', values), 'dim');
    return [long, usual].find((spans) => widthOf(...spans) <= width) ?? short;
  }
  const names =
    seen.length > NAMES_MAX
      ? t('workloads', { count: seen.length })
      : seen.map((c) => nameInKey(c.from)).join(', ');
  if (sheet.setting.draft) return [span(t('calledBy', { names }), 'dim')];
  const age = { ...span(t('ago.minutes', { n: 59 }), 'dim'), ageOf: s.key };
  return [span(`${t('calledBy', { names })}, `, 'dim'), age];
}

const isCalled = ({ setting }: Sheet, s: AppService): boolean =>
  setting.calls.some((c) => c.service === s.key && c.first > 0);

/** Returns the note above a pill. A new call changes it only if that moves nothing. */
export function noteOf(sheet: Sheet, s: AppService, width: number): Text {
  const [now, settled] = [sheet.setting.calls, sheet.setting.settled].map((calls) =>
    wrap([callNote(sheet, s, calls, width - NOTE_X)], width - NOTE_X),
  ) as [Text, Text];
  return now.lines.length <= Math.max(1, settled.lines.length) ? now : settled;
}

/** Returns `nodePort 30080 → port 80 → targetPort 8080` for each port. A line breaks only before an arrow. */
function portLines(sheet: Sheet, s: AppService, width: number, changed: readonly FieldChange[]) {
  const { draft } = sheet.setting;
  const wrong = sheet.findingsAt(s.key).filter((f) => f.field.includes('targetPort'));
  return s.ports.flatMap(({ nodePort, port, targetPort, protocol }, i) => {
    const fields = {
      ...(nodePort > 0 && { nodePort: !draft || draft.nodePorts.has(nodePort) ? nodePort : '…' }),
      port: protocol === 'TCP' ? port : `${port}/${protocol}`,
      // It is empty while the causes are hidden.
      ...(s.type !== 'ExternalName' && targetPort !== '' && { targetPort }),
    };
    const lines: Span[][] = [];
    for (const [name, value] of Object.entries(fields)) {
      const tone = toneOf(wrong.filter((f) => name === 'targetPort' && f.field.includes(i)));
      const field = changed.find(
        (one) => one.path.endsWith(`.${name}`) && ownValue(one, sheet.setting) === String(value),
      );
      if (field) sheet.marked.add(field);
      // A port that was only added needs no "none" before it.
      const isAdded = field?.was === '' && sheet.setting.changes.side === 'both';
      const shown = field
        ? valueSpan(isAdded ? { now: field.now } : field, sheet.setting)
        : span(String(value), tone ? 'id' : 'address', tone);
      const part =
        name === 'targetPort'
          ? ({ key: s.key, is: name, text: targetPort } as const)
          : ({ key: s.key, is: 'port', text: `${port}` } as const);
      const number = name === 'nodePort' ? shown : { ...shown, part };
      const line = lines.at(-1);
      const joined = [span(` → ${name} `, 'dim'), number];
      if (line && widthOf(...line, ...joined) <= width) line.push(...joined);
      else lines.push([span(`${line ? '→ ' : ''}${name} `, 'dim'), number]);
    }
    return lines;
  });
}

/** Marks changed ports where they are. If both of their values would take a further line, the pill's tag has them. */
function markedPorts(sheet: Sheet, s: AppService, width: number): Span[][] {
  const plain = portLines(sheet, s, width, []);
  const changed = sheet.fieldsOf(s.key).filter(({ path }) => path.startsWith('spec.ports'));
  if (changed.length === 0) return plain;
  const lines = portLines(sheet, s, width, changed);
  if (lines.length <= plain.length || sheet.setting.changes.side !== 'both') return lines;
  for (const field of changed) sheet.marked.delete(field);
  return plain;
}

function typeLine(sheet: Sheet, s: AppService): Span[] {
  const { t } = sheet.setting;
  if (!s.uid) return [span(sheet.absenceOf('Service'), 'dim')];
  if (s.type === 'ClusterIP') return s.address ? [span(s.address, 'title')] : [];
  if (s.type === 'Headless') return [span(t('headless'), 'dim')];
  if (s.type !== 'LoadBalancer') return [span(s.type, 'dim')];
  return [span(`${s.type} `, 'dim'), span(s.outside[0] ?? '<pending>', 'code')];
}

function selectorLine(sheet: Sheet, s: AppService, width: number): Span[] {
  const { t, reached, brevity } = sheet.setting;
  if (reached || !s.uid || s.type === 'ExternalName') return [];
  if (s.selector.length === 0) return [span(t('noSelector'), 'dim')];
  const tone = s.workloads.length === 0 ? toneOf(sheet.findingsAt(s.key)) : undefined;
  const changed = sheet.fieldsOf(s.key).filter(({ path }) => path.startsWith('spec.selector'));
  const isWrong = s.workloads.length === 0 && !sheet.vacant.has(s.key);
  if ((sheet.isTerse || brevity?.isBare) && !isWrong && changed.length === 0) return [];
  const meant = sheet.findingsAt(s.key).find(({ selector }) => selector)?.other;
  const matched = sheet.ns.workloads.find(({ key }) => key === meant)?.labels ?? [];
  const missed = s.selector.filter((label) => !matched.includes(label));
  const shown = sheet.isTerse && missed.length > 0 ? missed : s.selector;
  const tags = shown.flatMap((label) => {
    const field = changed.find((one) => `${one.name}=${ownValue(one, sheet.setting)}` === label);
    const mark = field && valueSpan(field, sheet.setting);
    const part = { key: s.key, is: 'selector', text: label } as const;
    if (!mark || widthOf(mark) > width)
      return [
        span(' ', 'dim'),
        { ...span(label, 'tag', missed.includes(label) ? tone : undefined), part },
      ];
    sheet.marked.add(field);
    return [span(' ', 'dim'), span(`${field.name}=`, 'code'), { ...mark, part }];
  });
  const n = s.selector.length - shown.length;
  return [
    span(t('selects'), 'dim'),
    ...tags,
    ...(n > 0 ? [span(` ${t('more', { n })}`, 'dim')] : []),
  ];
}

/** Returns what a Service has in common at every size. */
function serviceThing(sheet: Sheet, s: AppService): Omit<Thing, 'box' | 'column'> {
  const named = sheet.setting.findings.filter((f) => !s.uid && f.other === s.key);

  return {
    id: s.key,
    key: s.key,
    uid: s.uid,
    shape: 'pill',
    icon: 'service',
    look: s.uid ? (s.type === 'Headless' ? 'hollow' : '') : 'outline',
    tone: toneOf([...sheet.findingsAt(s.key), ...named]),
    label: spokenService(s, sheet),
  };
}

function drawPill(
  sheet: Sheet,
  s: AppService,
  column: Column,
  [x, y]: readonly [number, number],
): Rect {
  const room = column.x + column.w - x;
  const head = [span(`${s.name} `, 'name'), span('Service', 'dim')];
  const width = room - BESIDE_TEXT;
  const text = wrap([head, typeLine(sheet, s), ...markedPorts(sheet, s, width)], width);
  const w = sheet.held(`${s.key} width`, Math.min(room, Math.max(USUAL_W, text.w + BESIDE_TEXT)));
  const box = { x, y, w, h: Math.max(2 * sheet.sized(RADIUS), text.h + sheet.sized(AROUND_TEXT)) };
  sheet.ins.set(s.key, leftPort(column, x, y + sheet.sized(RADIUS)));
  return sheet.put({ ...serviceThing(sheet, s), box, text, column: column.index, sends: !!s.uid });
}

/** Draws the pills of a unit, the first at `y`. `top` is the upper edge of the cell. */
export function drawPills(
  sheet: Sheet,
  { services }: Unit,
  column: Column,
  { top, y }: { top: number; y: number },
): { trunks: Trunk[]; end: number } {
  let end = y;
  const trunks = services.map((s, i) => {
    const x = column.x + i * INDENT;
    const room = column.w - i * INDENT;
    const note = noteOf(sheet, s, room);
    if (i > 0) end = sheet.held(s.key, end + Math.max(CALL_NOTE.h, note.h) + 2 * CALL_NOTE.gap);
    // A callout needs the room above a Service that has a problem.
    if (sheet.findingsAt(s.key).length === 0 || isCalled(sheet, s))
      sheet.note(`${s.key}#calls`, note, [x + NOTE_X, end - note.h - CALL_NOTE.gap]);
    const box = drawPill(sheet, s, column, [x, end]);
    if (i === 0) sheet.tops.set(s.key, verticalPort([x + DISC_X, y], top - 2, column.before));
    const selector = wrap([selectorLine(sheet, s, room - NOTE_X)], room - NOTE_X);
    end += box.h + sheet.sized(ABOVE_SELECTOR);
    end += sheet.note(`${s.key}#selector`, selector, [x + NOTE_X, end]).h;
    const isAlone = services.length === 1;
    const side: Point = [x + box.w, box.y + box.h / 2];
    const foot: Point = [
      x + (isAlone ? DISC_X : SHARED_TRUNK.x),
      box.y + box.h - (isAlone ? 0 : SHARED_TRUNK.inset),
    ];
    return { service: s, x: foot[0], y: foot[1], side, foot };
  });
  return { trunks, end };
}
