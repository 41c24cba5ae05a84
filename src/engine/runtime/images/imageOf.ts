import { findImage } from './catalogue.ts';
import type { Image } from './Image.ts';
import { parseImageName } from './imageName.ts';
import { SYSTEM_CATALOGUE } from './systemImages.ts';

/** Returns the facts of an image. A name outside of the catalogue has those of a stand-in. */
export function imageOf(name: string): Image {
  return SYSTEM_CATALOGUE.get(parseImageName(name).repository) ?? findImage(name);
}
