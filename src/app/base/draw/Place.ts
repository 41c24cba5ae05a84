import { createContext } from 'react';
import type { Size } from '../kit/geometry.ts';

/** All that a picture may know about where it is shown. */
export interface Place {
  /** Empty until the picture's host has measured it. With an infinite height, the picture takes what it needs. */
  readonly box: Size;
  /** The size of the smallest legible text, px. */
  readonly leastText: number;
  /** The reader can scroll. Elsewhere a picture is always shown whole. */
  readonly scrolls: boolean;
  /** The reader can operate the picture. Elsewhere it has no buttons, menus or invitations to press them. */
  readonly hasControls: boolean;
  /** It is seen from a distance, so ordinary text is large too. */
  readonly hasLargeText?: boolean;
  /** It is so low that a picture should leave out its unlit parts rather than scroll. */
  readonly dropsUnlit?: boolean;
  /** It shares the window with a task, so a picture gives no space to what is not needed yet. */
  readonly isCrowded?: boolean;
  /** The reader is typing and cannot pan, so a picture gives up details before it grows higher than its box. */
  readonly savesHeight?: boolean;
}

const PX_PER_POINT = 96 / 72;

const LIVE = { box: { width: 0, height: 0 }, leastText: 12, scrolls: false, hasControls: true };
const STILL = { ...LIVE, hasControls: false };

/** `page` includes phones and embeds. A slide is measured at 1280 × 720. */
export const PLACES = {
  page: { ...LIVE, scrolls: true },
  lesson: LIVE,
  slide: { ...STILL, leastText: 20, hasLargeText: true },
  /** A live slide, whose commands may add objects that it had no room for. */
  demo: { ...STILL, leastText: 16, hasLargeText: true },
  uprightSlide: STILL,
  print: { ...STILL, leastText: 8 * PX_PER_POINT },
} as const satisfies Record<string, Place>;

/** The place of the pictures below it. A frame passes it on in its own units, so frames can be nested. */
export const PicturePlace = createContext<Place>(PLACES.page);

/** Returns whether a picture may be as high as it likes, as on a phone. */
export const isUnbounded = ({ box }: Place): boolean => box.height === Infinity;
