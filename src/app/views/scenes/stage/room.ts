import type { Size } from '../../../base/kit/geometry.ts';

/** The space of a picture in its own units. */
export interface Room extends Size {
  /** The picture uses its arrangement for narrow boxes. */
  readonly upright: boolean;
}
