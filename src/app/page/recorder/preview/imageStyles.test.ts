import { expect, it } from 'vitest';
import { imageStyles } from './imageStyles.ts';

const stylesOf = (css: string): string =>
  imageStyles(css, new Set(['pod', 'ready']), (query) => query === '(width<600px)');

it('decides media queries as the window does, and leaves out fonts', () => {
  const css =
    '@font-face{src:url(a.woff2)}@media(width<600px){:root{top:0}}@layer page{@media print {b{top:0}}}';
  expect(stylesOf(css)).toBe('@media all{html{top:0}}@layer page{@media not all{b{top:0}}}');
});

it('leaves out only the rules that need an absent class', () => {
  const kept = [
    '@layer base,page;',
    '.pod.ready>b{top:0}',
    '.node,.pod{top:0}',
    '.pod:not(:has(.node),.tab){top:0}',
    ':is(.node,.pod)[title="a.b"]{top:0}',
    '@keyframes turn{12.5%{top:0}}',
  ];
  const absent = '.node .pod,.pod.failed:not(.ready){top:0}';
  expect(stylesOf(kept.join(absent))).toBe(kept.join(''));
  expect(stylesOf(`@layer page{${absent}}`)).toBe('@layer page{}');
});
