import { createPinnable } from './pinnable.ts';

/** In a window up to this size, type has the sizes of `tokens.css`. */
const USUAL = { width: 1600, height: 900 };
const SCALE_MAX = 1.6;

/** Returns by how much type grows in a window. Tenths keep the layout still while it is resized. */
export function typeScaleFor(width: number, height: number): number {
  const scale = Math.min(width / USUAL.width, height / USUAL.height, SCALE_MAX);
  return Math.max(1, Math.round(scale * 10) / 10);
}

/** The scale of this window. Stylesheets read it as `--type-scale`. */
export const useTypeScale = createPinnable(() => 1);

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
