import type { Size } from '../../base/kit/geometry.ts';
import { SLIDE } from './Deck.ts';

/** An upright slide is enlarged only as far as it keeps this much room. */
const UPRIGHT = { width: 390, height: 790 };
/** The height of a wide slide's picture, with and without choices or commands below it, px. */
const WIDE_PICTURE = { low: 452, tall: 496 };
/** What an upright slide needs besides its picture, px. */
const UPRIGHT_ROOM = { text: 236, commands: 40, choices: 76, fourthChoice: 52 };
const UPRIGHT_PICTURE_MIN = 220;

/** Returns whether a slide of this size has the layout for upright screens. */
export function isUpright({ width, height }: Size = SLIDE): boolean {
  return height > width;
}

/** Returns the size at which a slide is laid out on a stage. An upright slide fills its stage. */
export function slideSize(stage: Size): Size {
  if (!isUpright(stage)) return SLIDE;
  const scale = Math.min(stage.width / UPRIGHT.width, Math.max(1, stage.height / UPRIGHT.height));
  return { width: Math.round(stage.width / scale), height: Math.round(stage.height / scale) };
}

/** Returns the height of a slide's picture, given what else is below its text. */
export function pictureHeight(
  below: 'choices' | 'commands' | undefined,
  size = SLIDE,
  choices = 0,
): number {
  if (!isUpright(size)) return WIDE_PICTURE[below ? 'low' : 'tall'] + size.height - SLIDE.height;
  const rest = size.height - UPRIGHT_ROOM.text - (below ? UPRIGHT_ROOM[below] : 0);
  return Math.max(UPRIGHT_PICTURE_MIN, rest - (choices > 3 ? UPRIGHT_ROOM.fourthChoice : 0));
}

/** The room that the editor of a live slide takes from a wide picture, px. */
export const EDITOR_WIDTH = 440;

/** Returns the width of a slide's picture: that of the slide without its margins, and without the editor beside it. */
export function pictureWidth(size = SLIDE, hasEditor = false): number {
  return size.width - (isUpright(size) ? 24 : 96 + (hasEditor ? EDITOR_WIDTH : 0));
}
