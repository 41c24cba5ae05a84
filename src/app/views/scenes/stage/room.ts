import type { Size } from '../../../base/kit/geometry.ts';

/** The space of a picture in its own units, of which one is `scale` px. */
export interface Room extends Size {
  readonly scale: number;
  /** The picture uses its arrangement for narrow boxes. */
  readonly upright: boolean;
}

/** The least space that each arrangement needs, with a smallest type of 21 units. */
const WIDE: Size = { width: 1000, height: 410 };
const UPRIGHT: Size = { width: 540, height: 430 };

/** Boxes from this width on have the wide arrangement, px. */
const WIDE_FROM = 600;

/** Returns the room of a picture that fills a box. */
export function roomIn({ width, height }: Size): Room {
  const upright = width < WIDE_FROM || width < height;
  const least = upright ? UPRIGHT : WIDE;
  const scale = Math.min(width / least.width, height / least.height);
  return { width: width / scale, height: height / scale, scale, upright };
}
