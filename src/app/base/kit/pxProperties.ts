import type { CSSProperties } from 'react';

declare module 'react' {
  interface CSSProperties {
    [custom: `--${string}`]: string | number | undefined;
  }
}

/** Returns sizes as custom properties in px, for a stylesheet that must agree with a layout in code. */
export function pxProperties(sizes: Readonly<Record<string, number>>): CSSProperties {
  return Object.fromEntries(Object.entries(sizes).map(([name, px]) => [`--${name}`, `${px}px`]));
}
