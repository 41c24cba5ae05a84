import type { CSSProperties } from 'react';
import { readPage } from './readPage.ts';

/** The shares of red, green and blue in WCAG's luminance, and the value above which black has more contrast than white. */
const SHARES = [0.2126, 0.7152, 0.0722];
const LIGHT = 0.179;

/** Returns the style for a page whose background is a valid, opaque color, with text that is readable on it. */
export function pageColors(body: string): CSSProperties | undefined {
  const background = readPage(body)?.background;
  const context = background && document.createElement('canvas').getContext('2d');
  if (!context) return undefined;
  // A canvas ignores what is no color, and returns every opaque one as #rrggbb.
  context.fillStyle = 'transparent';
  context.fillStyle = background;
  const [backgroundColor, ...channels] = /^#(..)(..)(..)$/.exec(context.fillStyle) ?? [];
  if (!backgroundColor) return undefined;
  const luminance = channels.reduce(
    (sum, hex, i) => sum + SHARES[i]! * ((Number.parseInt(hex, 16) / 255 + 0.055) / 1.055) ** 2.4,
    0,
  );
  return { backgroundColor, color: luminance > LIGHT ? 'black' : 'white' };
}
