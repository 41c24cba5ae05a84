import type { Size } from '../../../base/kit/geometry.ts';
import { PLACES } from '../../../base/draw/Place.ts';
import { alignTables, lengthOf } from './alignTables.ts';
import type { Evidence, Row } from './Evidence.ts';

/** The measures of `evidence.css`, in units of the type size. A character is half a unit wide. */
const EM = { line: 1.3, gapLine: 0.7, paddingX: 1.2, paddingY: 0.8, between: 0.5 };
/** The border of a card on both sides, with room for rounding, px. */
const BORDERS = 4;
/** Characters by which a wrapped line is indented, and which a line of YAML needs for its sign. */
const INDENT = 2;
/** The type sizes, with how well a class can read each. Those below 20 px are a last resort. */
const WIDE_TYPE = [
  [28, 1],
  [24, 0.97],
  [22, 0.92],
  [20, 0.84],
  [18, 0.4],
  [16, 0.3],
] as const;
const UPRIGHT_TYPE = [
  [16, 1],
  [14, 0.95],
  [13, 0.85],
  [12, 0.7],
] as const;
/** The shares of the width that cards beside the picture can take, and the greatest share of the height below it. */
const SHARES = { beside: [0.3, 0.375, 0.44, 0.48, 0.52, 0.62], below: 0.62 };
/** Space is short if the picture gets less than this share of its usual size. */
const SHORT_BELOW = 0.9;
/** Each line that has to be wrapped makes a layout worse by this factor. */
const WRAPPING = 0.95;
/** YAML and tables lose their shape when they wrap, so each added line counts as this many. */
const WRAP_WEIGHT = { yaml: 8, table: 4 };

/** How a slide's picture and its cards share a box. */
export interface EvidenceLayout {
  readonly place: 'beside' | 'below';
  readonly fontSize: number;
  /** The characters that fit on a line. */
  readonly columns: number;
  readonly cards: Size;
  readonly picture: Size;
  /** The cards need more than their room even in the smallest type. */
  readonly scrolls: boolean;
}

function linesOf(text: string, columns: number): number {
  let [lines, used] = [1, 0];
  for (const word of text.match(/\S+ *| +/g) ?? []) {
    const length = lengthOf(word.trimEnd());
    if (used > INDENT && used + length > columns) [lines, used] = [lines + 1, INDENT];
    for (; used + length > columns; used -= columns - INDENT) lines++;
    used += lengthOf(word);
  }
  return lines;
}

function measure(cards: readonly Evidence[], width: number, fontSize: number) {
  const columns = Math.floor(2 * ((width - BORDERS) / fontSize - EM.paddingX));
  let [height, wrapped] = [-EM.between, 0];
  for (const { is, rows } of cards) {
    const count = ({ text }: Row) => linesOf(text, is === 'yaml' ? columns - INDENT : columns);
    height += EM.between + EM.paddingY + BORDERS / fontSize;
    const weightOf = ({ cells }: Row) =>
      is === 'yaml' ? WRAP_WEIGHT.yaml : cells ? WRAP_WEIGHT.table : 1;
    for (const row of rows) wrapped -= weightOf(row);
    for (const row of alignTables(rows, columns)) {
      height += row.kind === 'gap' && !row.omitted ? EM.gapLine : count(row) * EM.line;
      wrapped += weightOf(row) * count(row);
    }
  }
  return { columns, wrapped, height: Math.max(0, Math.ceil(height * fontSize)) };
}

const scaleOf = (picture: Size, wanted: Size): number =>
  Math.min(1, picture.width / wanted.width, picture.height / wanted.height);

/** Returns all layouts, beginning with those that keep both the type and the picture largest. */
export function evidenceLayouts(
  cards: readonly Evidence[],
  box: Size,
  wanted: Size,
  isUpright: boolean,
): EvidenceLayout[] {
  const gap = isUpright ? 8 : 16;
  const shares = isUpright || cards.length === 0 ? [1] : [1, ...SHARES.beside];
  const candidates = shares.flatMap((share) =>
    (isUpright ? UPRIGHT_TYPE : WIDE_TYPE).map(([fontSize, legibility]) => {
      const place = share === 1 ? 'below' : 'beside';
      const width = Math.floor(box.width * share);
      const { columns, wrapped, height: needed } = measure(cards, width, fontSize);
      const height = Math.min(needed, Math.floor(box.height * (share === 1 ? SHARES.below : 1)));
      const picture =
        share === 1
          ? { width, height: box.height - height - gap }
          : { width: box.width - width - gap, height: box.height };
      const scale = scaleOf(picture, wanted);
      const scrolls = needed > height;
      const score = scrolls ? height / needed - 1 : legibility * scale * WRAPPING ** wrapped;
      const layout: EvidenceLayout = {
        place,
        fontSize,
        columns,
        picture,
        scrolls,
        cards: { width, height },
      };
      return { layout, score };
    }),
  );
  return candidates.sort((a, b) => b.score - a.score).map(({ layout }) => layout);
}

/** Returns the best layout. `wanted` is the picture's usual size. */
export function layOutEvidence(...given: Parameters<typeof evidenceLayouts>): EvidenceLayout {
  return evidenceLayouts(...given)[0]!;
}

/** Returns whether a wide slide's picture is larger if each of two cards gets a side of its own. */
export function isBetterApart(cards: readonly Evidence[], box: Size, wanted: Size): boolean {
  if (cards.length < 2) return false;
  const together = layOutEvidence(cards, box, wanted, false);
  const outer = layOutEvidence(cards.slice(1), box, wanted, false);
  const inner = layOutEvidence(cards.slice(0, 1), outer.picture, wanted, false);
  if (outer.scrolls || inner.scrolls || outer.place === inner.place) return false;
  return together.scrolls || scaleOf(inner.picture, wanted) > scaleOf(together.picture, wanted);
}

/** Returns the cards with the brief form of each output. */
export const briefCards = (cards: readonly Evidence[]): readonly Evidence[] =>
  cards.map((card) => ({ ...card, rows: card.brief ?? card.rows }));

/** Returns the cards, with only the brief form of an output if space is short. */
export function giveWay(
  cards: readonly Evidence[],
  box: Size,
  wanted: Size,
  isUpright: boolean,
): readonly Evidence[] {
  const { picture, fontSize, scrolls } = layOutEvidence(cards, box, wanted, isUpright);
  const isLegible = fontSize >= PLACES[isUpright ? 'uprightSlide' : 'slide'].leastText;
  if (isLegible && !scrolls && scaleOf(picture, wanted) >= SHORT_BELOW) return cards;
  return briefCards(cards);
}

/** Returns the layout of the whole cards in the column of their brief form, if they are legible there. */
export function wholeBeside(
  cards: readonly Evidence[],
  brief: EvidenceLayout,
): EvidenceLayout | undefined {
  if (brief.place !== 'beside') return undefined;
  const { width } = brief.cards;
  const least = Math.min(brief.fontSize, PLACES.slide.leastText);
  const [best] = WIDE_TYPE.filter(([size]) => size >= least && size <= brief.fontSize)
    .map(([fontSize]) => ({ fontSize, ...measure(cards, width, fontSize) }))
    .filter(({ height }) => height <= brief.picture.height)
    .sort((a, b) => a.wrapped - b.wrapped);
  if (!best) return undefined;
  const { fontSize, columns, height } = best;
  return { ...brief, fontSize, columns, cards: { width, height } };
}
