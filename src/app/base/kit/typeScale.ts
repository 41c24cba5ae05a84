import { create } from 'zustand';

/** In a window up to this size, type has the sizes of `tokens.css`. */
const USUAL = { width: 1600, height: 900 };
const SCALE_MAX = 1.6;

/** Returns by how much type grows in a window. Tenths keep the layout still while it is resized. */
export function typeScaleFor(width: number, height: number): number {
  const scale = Math.min(width / USUAL.width, height / USUAL.height, SCALE_MAX);
  return Math.max(1, Math.round(scale * 10) / 10);
}

/** Returns the same scales as media queries, for a page whose script has not started. */
export function typeScaleStyles(): string {
  return Array.from({ length: Math.round(SCALE_MAX * 10) - 10 }, (_, index) => {
    const tenths = 11 + index;
    const [width, height] = [USUAL.width, USUAL.height].map((px) => (px * (tenths - 0.5)) / 10);
    return `@media (min-width:${width}px) and (min-height:${height}px){html:root{--type-scale:${tenths / 10}}}`;
  }).join('');
}

/** The scale of this window. Stylesheets read it as `--type-scale`. */
export const useTypeScale = create(() => 1);

/** Returns a length that grows with the type, px. */
export const withType = (px: number): number => Math.round(px * useTypeScale.getState());

/** Keeps the scale current. Called once. */
export function followTypeScale(): void {
  const update = (): void => {
    const scale = typeScaleFor(window.innerWidth, window.innerHeight);
    document.documentElement.style.setProperty('--type-scale', `${scale}`);
    useTypeScale.setState(scale, true);
  };
  update();
  window.addEventListener('resize', update);
}
