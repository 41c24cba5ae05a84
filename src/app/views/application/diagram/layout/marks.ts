import { parseKey } from '../../../../../protocol/keys.ts';
import { shortPodName } from '../../../../../protocol/podName.ts';
import { overlaps, rectAt } from '../../../../base/kit/geometry.ts';
import type { ObjectChange } from './Changes.ts';
import { existenceSpan, fieldSpans, spokenChanges, valueSpan } from './changeText.ts';
import type { Thing } from './Drawing.ts';
import { keysIn, nameInKey } from './keys.ts';
import type { Sheet } from './Sheet.ts';
import { kindName } from './shelf.ts';
import { type Span, span, type Text, widthOf, wrap } from './text.ts';
import { CHIP_W } from './tiles.ts';

/** What the socket, the status mark and the gaps take of a tile's width. */
const BESIDE_TILE_TEXT = 57;
/** The paddings beside the text of an outline, and what a tag leaves free of an edge. */
const PADDING = 20;
/** The distance of a tag from an edge that it keeps clear of. */
const TAG_GAP = 2;
/** How far a tag may reach into a box without touching its text. */
const TAG_OVERLAP = 4;
/** How far a gauge's tag reaches into the padding of its card. */
const GAUGE_OVERHANG = 6;

/** Returns the tag on a thing's edge, with what its own text does not show. */
function tagSpans(sheet: Sheet, { is, fields, ready }: ObjectChange, width: number): Span[] {
  const { setting } = sheet;
  if (is) return [existenceSpan(is, setting)];
  // A value that was replaced says more than those that were filled in because of it.
  const [first, ...rest] = fields
    .filter((field) => !sheet.marked.has(field))
    .sort((a, b) => Number(a.was === '') - Number(b.was === ''));
  const more = span(rest.length > 0 ? ` +${rest.length}` : '', 'dim');
  if (first) {
    const spans = fieldSpans(first, width - PADDING, setting);
    // On a narrow card, "none →" would push the tag onto the next card.
    const isCut = first.was === '' && setting.changes.side === 'both' && widthOf(...spans) > width;
    const short = { ...setting, changes: { ...setting.changes, side: 'now' } } as const;
    return [...(isCut ? fieldSpans(first, width - PADDING, short) : spans), more];
  }
  return ready ? [span(`${setting.t('pod.ready')} `, 'plain'), valueSpan(ready, setting)] : [];
}

/** Puts a tag inside a tile. In a narrow one it replaces the chip, and then the workload's part of the name. Returns undefined if it does not fit. */
function taggedTile(tile: Thing, tag: Text): Thing | undefined {
  const { box, text, within, look = '' } = tile;
  const room = box.w - BESIDE_TILE_TEXT - tag.w;
  const inside = { ...tile, tag, look: `${look} tag-inside` };
  if (!text || text.w + CHIP_W <= room) return inside;
  const [name = [], ...rest] = text.lines.map(({ spans }) => spans);
  const isSplit = name.length === 2 && name.every(({ copies }) => copies);
  const short = text.w > room && isSplit ? wrap([name.slice(1), ...rest], text.w) : text;
  return within && short.w <= room ? { ...inside, chip: undefined, text: short } : undefined;
}

const taggedAt = (thing: Thing, tag: Text, top: number): Thing => ({
  ...thing,
  tag,
  sizes: { ...thing.sizes, 'tag-top': top },
});

const tagRoom = ({ box }: Thing, tag: Text, top: number) =>
  rectAt(box.x + box.w - PADDING - tag.w, box.y + top, tag.w + PADDING, tag.h);

/** Returns whether a tag would cover a note just above its thing: the label of a tether, or a selector. */
function coversNote({ things }: Sheet, thing: Thing, tag: Text): boolean {
  const room = tagRoom(thing, tag, -tag.h / 2);
  return things.some(({ shape, box }) => shape === 'note' && overlaps(box, room));
}

/** Moves a tag with words off its thing's border, where there is room. A live diagram has its controls there. */
function clearOfBorder(sheet: Sheet, thing: Thing, tag: Text): Thing {
  const { id, shape, box, text, workload } = thing;
  const at = (top: number): Thing => taggedAt(thing, tag, top);
  if (shape === 'item' && text!.w + tag.w + BESIDE_TILE_TEXT <= box.w)
    return at((box.h - tag.h) / 2);
  if (shape === 'item' && coversNote(sheet, thing, tag)) return at(box.h - tag.h / 2);
  // A card's count is right below its edge.
  if (shape === 'card' && !sheet.setting.isFixed) return at(TAG_OVERLAP - tag.h);
  // A callout or the bar of a rollout may be above it.
  const isBusy = sheet.findingsAt(id).length > 0 || workload?.pods.some((pod) => !pod.updated);
  if (!sheet.setting.isFixed || isBusy || shape === 'gate') return { ...thing, tag };
  const top = -tag.h - TAG_GAP;
  const isTaken = sheet.things.some((other) => overlaps(other.box, tagRoom(thing, tag, top)));
  return isTaken ? { ...thing, tag } : at(top);
}

function marked(sheet: Sheet, thing: Thing, change: ObjectChange): Thing {
  const { shape, box, look = '' } = thing;
  const description = [spokenChanges(change, sheet.setting), thing.description ?? []].flat();
  const described = { ...thing, description: description.join('. ') };
  // The name of a frame has its mark in its text.
  if (shape === 'namespace') return described;
  const outlined = { ...described, look: `${look} changed` };
  if (shape === 'mark') return outlined;
  const tag = wrap([tagSpans(sheet, change, box.w)], Infinity);
  if (tag.h === 0) return described;
  const onEdge = { ...described, tag };
  // Between the tiles of a card, a field with its values would cover the Pod's name.
  if (shape === 'tile')
    return taggedTile(described, tag) ?? (thing.within && !change.is ? outlined : onEdge);
  // A Pod is right above a gauge, whose last line is short.
  if (
    shape === 'gauge' &&
    !sheet.setting.isFixed &&
    thing.aside!.w + tag.w <= box.w + GAUGE_OVERHANG
  )
    return { ...onEdge, sizes: { 'tag-top': box.h - tag.h, 'tag-right': -GAUGE_OVERHANG } };
  // The editor beside it shows the changed field.
  if (shape === 'gate' && !change.is && sheet.setting.savesHeight && coversNote(sheet, thing, tag))
    return outlined;
  if (!change.is) return clearOfBorder(sheet, described, tag);
  return shape === 'item' && coversNote(sheet, thing, tag)
    ? taggedAt(described, tag, box.h - TAG_OVERLAP - TAG_GAP)
    : onEdge;
}

/** Returns the dotted outline that keeps the place of a deleted object. */
function outlineOf(sheet: Sheet, thing: Thing, change: ObjectChange): Thing {
  const { id, box, column, within, level } = thing;
  const { kind, name } = parseKey(thing.key!);
  const tag = wrap([[existenceSpan(change.is!, sheet.setting)]], Infinity);
  const outline = {
    ...({ id, shape: 'gone', box, column, within, level: level ?? 2 } as const),
    label: `${spokenChanges(change, sheet.setting)}: ${kind} ${name}`,
  };
  const width = box.w - PADDING;
  const lines =
    kind === 'Pod'
      ? [
          [span(within ? shortPodName(name, nameInKey(within)) : name, 'code')],
          ...(change.address ? [[valueSpan(change.address, sheet.setting)]] : []),
        ]
      : [[span(name, 'label')], [span(kindName(kind), 'dim')]];
  const whole = wrap(lines, width);
  const text = whole.h <= box.h ? whole : wrap(lines.slice(0, 1), width);
  return { ...outline, text, tag, look: text.w + tag.w < width ? 'tag-inside' : '' };
}

function awaitedOutline({ id, key, shape, box, column }: Thing): Thing {
  const text = wrap([[span(nameInKey(key!), 'label')]], box.w - PADDING);
  return { id, box, column, text, shape: 'outline', look: shape === 'pill' ? 'round' : '' };
}

/** Drops the note about a Service's callers if a tag would cover it. */
function withoutCoveredNotes(things: readonly Thing[]): Thing[] {
  const tagStarts = new Map<string, number>(
    things.flatMap(({ id, shape, box, tag }) =>
      shape === 'pill' && tag ? [[`${id}#calls`, box.x + box.w - PADDING - tag.w] as const] : [],
    ),
  );
  return things.filter(({ id, box }) => box.x + box.w <= (tagStarts.get(id) ?? Infinity));
}

function removeWhere<T>(list: T[], isRemoved: (item: T) => boolean): void {
  list.splice(0, list.length, ...list.filter((item) => !isRemoved(item)));
}

/** Removes what only keeps the place of an object of another state, outlines what was deleted, and tags what has changed. */
export function markChanges(sheet: Sheet): void {
  const { vacant, things, setting } = sheet;
  if (vacant.size + setting.changes.objects.size === 0) return;
  const isVacant = ({ id }: { readonly id: string }): boolean =>
    keysIn(id).some((key) => vacant.has(key));
  const shown = things.flatMap((thing): Thing | [] => {
    const change = setting.changes.objects.get(thing.key ?? '');
    if (!isVacant(thing)) return change ? marked(sheet, thing, change) : thing;
    if (setting.awaited?.has(thing.key ?? '') && !thing.within) return awaitedOutline(thing);
    if (!change?.is || change.is === 'new') return [];
    sheet.boxes.set(thing.key!, thing.box);
    return outlineOf(sheet, thing, change);
  });
  things.splice(0, things.length, ...withoutCoveredNotes(shown));
  removeWhere(sheet.wires, isVacant);
  removeWhere(sheet.signs, isVacant);
  removeWhere(sheet.routed, ({ from }) => isVacant({ id: from }));
  removeWhere(sheet.entries, ({ key }) => vacant.has(key));
  for (const key of vacant)
    for (const ports of [sheet.ins, sheet.outs, sheet.tops]) ports.delete(key);
}
