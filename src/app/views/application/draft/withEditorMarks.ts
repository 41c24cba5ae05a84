import { shortName } from '../../../base/kit/shortName.ts';
import type { MatchingPart, ObjectPart } from '../../../base/stores/matchStore.ts';
import type { Sign, Thing } from '../diagram/layout/Drawing.ts';
import type { Sheet } from '../diagram/layout/Sheet.ts';
import { type Span, span, type Text, widthOf, wrap } from '../diagram/layout/text.ts';
import { CHIP_W } from '../diagram/layout/tiles.ts';

/** What the editor points out: the caret's object, the values that must match, and the objects that have left their files. */
interface EditorMarks {
  readonly object: string;
  readonly parts: readonly MatchingPart[];
  readonly leftovers: readonly string[];
}

/** What the icon or socket, the mark and the paddings take of an item or a tile. */
const BESIDE_TEXT = 52;
const LETTER_W = widthOf(span('m', 'code'));
const GAP = span('  ', 'dim');

const matchOf = (parts: readonly MatchingPart[], own: ObjectPart | undefined) =>
  own && parts.find(({ key, is, text }) => key === own.key && is === own.is && text === own.text);

function withMatches(text: Text, key: string, parts: readonly MatchingPart[]): Text {
  const marked = (one: Span, row: number): Span => {
    const name = row === 0 ? ({ key, is: 'name', text: one.text.trim() } as const) : undefined;
    const match = matchOf(parts, one.part ?? name);
    return match ? { ...one, match } : one;
  };
  const lines = text.lines.map((line, row) => ({
    ...line,
    spans: line.spans.map((one) => marked(one, row)),
  }));
  return { ...text, lines };
}

/** Returns values in one line. If they do not fit, only the one that differs is shown. */
function valuesIn(parts: readonly MatchingPart[], width: number): Span[] {
  const spanOf = (part: MatchingPart): Span => ({
    ...span(shortName(part.text, Math.floor(width / LETTER_W)), 'code'),
    part,
  });
  const all = parts.flatMap((part) => [GAP, spanOf(part)]).slice(1);
  return widthOf(...all) <= width
    ? all
    : [spanOf(parts.find(({ differs }) => differs) ?? parts[0]!)];
}

/** Returns whether a drawn Pod has a label, or an item a key. The file may have values that were never applied. */
function has({ ns }: Sheet, { key }: Thing, part: MatchingPart): boolean {
  if (part.is === 'key')
    return ns.shelf.some((one) => one.key === key && one.keys.includes(part.text));
  const workload = ns.workloads.find((w) => w.key === part.key && w.labels.includes(part.text));
  return workload?.pods.some((pod) => pod.key === key && pod.updated) ?? false;
}

/** Returns a tile with its labels, or an item with its keys. They take the place of other text, so the box keeps its size. */
function withValues(sheet: Sheet, thing: Thing, parts: readonly MatchingPart[]): Thing {
  const { shape, key, within, box, text, chip, tag, look, condition } = thing;
  const wanted = shape === 'tile' ? 'label' : shape === 'item' && 'key';
  const own = parts.filter(
    (part) => part.is === wanted && part.key === (within ?? key) && has(sheet, thing, part),
  );
  if (!text || own.length === 0) return thing;
  const width =
    box.w - BESIDE_TEXT - (chip ? CHIP_W : 0) - (look?.includes('tag-inside') ? tag!.w : 0);
  const values = valuesIn(own, width);
  const lines = text.lines.map(({ spans }) => spans);
  const listed = lines.findIndex(
    (spans) => shape === 'item' && spans.some(({ style }) => style === 'code'),
  );
  // The second line of a troubled Pod says what is wrong.
  const row =
    listed >= 0
      ? listed
      : condition && condition.class !== 'good'
        ? 0
        : Math.min(1, lines.length - 1);
  const lead =
    listed >= 0 ? lines[row]!.filter(({ style }) => style !== 'code') : [...lines[row]!, GAP];
  const line = widthOf(...lead, ...values) <= width ? [...lead, ...values] : values;
  const shown = text.lines.map((old, i) => ({
    ...old,
    spans: i === row ? line : listed >= 0 && i > row ? [] : old.spans,
  }));
  return { ...thing, text: { ...text, lines: shown } };
}

function asLeftover({ sizes, look = '', ...thing }: Thing, says: string): Thing {
  const { 'tag-top': _, ...rest } = sizes ?? {};
  return {
    ...thing,
    tag: wrap([[span(says, 'plain')]], Infinity),
    sizes: rest,
    look: look.replace('tag-inside', ''),
    label: `${thing.label}, ${says}`,
    isLeftover: true,
  };
}

/** Returns the things and signs of a sheet with the editor's marks. No box changes. */
export function withEditorMarks(
  sheet: Sheet,
  { object, parts, leftovers }: EditorMarks,
): Pick<Sheet, 'things' | 'signs'> {
  const signs = sheet.signs.map((sign): Sign =>
    matchOf(parts, sign.part) ? { ...sign, isMatch: true } : sign,
  );
  const worded = sheet.things.map((thing): Thing => {
    const { key = '', text } = withValues(sheet, thing, parts);
    return text && parts.length > 0 ? { ...thing, text: withMatches(text, key, parts) } : thing;
  });
  const spans = worded.flatMap(({ text }) => text?.lines.flatMap((line) => line.spans) ?? []);
  const shown = new Set([
    ...spans.map(({ match }) => match?.key),
    ...signs.map(({ isMatch, part }) => isMatch && part?.key),
  ]);
  const things = worded.map((thing): Thing => {
    const { key } = thing;
    if (!key) return thing;
    const own = leftovers.includes(key) ? asLeftover(thing, sheet.setting.t('leftover')) : thing;
    if (key === object) return { ...own, hasCaret: true };
    // A box that does not show the value, such as an overview card, is marked as a whole.
    return !shown.has(key) && parts.some((part) => part.key === key)
      ? { ...own, isMatch: true }
      : own;
  });
  return { things, signs };
}
