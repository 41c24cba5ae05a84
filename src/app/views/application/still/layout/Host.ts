import type { Place } from '../../../../base/draw/Place.ts';
import type { Size } from '../../../../base/kit/geometry.ts';
import type { Wording } from '../../diagram/useWording.ts';

/** The size of the diagram's smallest text, px. */
export const SMALLEST_TEXT = 12;
/** The height of the line that says what is not shown, as a multiple of the least text. */
export const NOTE_LINE = 1.4;
/** A drawing is enlarged up to this multiple of the legible scale. */
const GROWTH_MAX = 1.45;

/** Where a still diagram is drawn. */
export interface Host {
  readonly box: Size;
  readonly place: Place;
  readonly wording: Wording;
  /** The factor by which it must be more than legible, because its callouts are larger than usual. */
  readonly margin?: number;
  /** It cannot give the diagram more room, so that may leave out a part of its subject. */
  readonly isFinal?: boolean;
  /** The diagram has a request, or is about to get one. */
  readonly hasRequest?: boolean;
}

export const legibleScale = ({ leastText }: Place): number => leastText / SMALLEST_TEXT;

export const largestScale = (place: Place): number => GROWTH_MAX * legibleScale(place);

/** Returns what the line about omissions leaves for the drawing. */
export function boxAboveNote({ box, place }: Host): Size {
  return { ...box, height: box.height - NOTE_LINE * place.leastText };
}
