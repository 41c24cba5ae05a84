import { expect, it } from 'vitest';
import { imageUrl } from './figureImage.ts';

const SVG = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 9 9"><style>
@media (prefers-color-scheme: dark) { text { fill: white } }
@media (prefers-color-scheme:light) { text { fill: black } }
</style></svg>`;

const decoded = (text: string): string => atob(/base64,([^"]+)/.exec(text)![1]!);

it.each([
  ['dark', 'white'],
  ['light', 'black'],
])('turns on only the %s rules of an SVG, whatever the browser prefers', (theme, color) => {
  const svg = decoded(decoded(imageUrl(SVG, '', theme)!));
  expect(svg).not.toContain('prefers-color-scheme');
  expect(svg.match(/\(min-width: 0\).*/g)).toEqual([expect.stringContaining(color)]);
});
