import { expect, it } from 'vitest';
import { DEFAULT_OPTIONS, optionsOf, setOptions, tabText } from './vimOptions.ts';

const set = (words: string) => setOptions(DEFAULT_OPTIONS, words);

it('sets, clears, turns and shows several options at once', () => {
  const { options, shown } = set('nu noet sw=4 paste! invlist hls ts sw? noai ai?');
  expect(options).toMatchObject({ number: true, expandtab: false, shiftwidth: 4 });
  expect(options).toMatchObject({ paste: true, list: true });
  expect(shown).toBe('tabstop=2  shiftwidth=4  noautoindent');
});

it.each(['ts=0', 'sw=x', 'sw=999999999', 'nu=1', 'nosw', 'ff=mac'])('refuses %s', (word) => {
  const { options, error } = set(`${word} list`);
  expect([options, error]).toEqual([DEFAULT_OPTIONS, `E474: Invalid argument: ${word}`]);
});

it.each(['spell', 'constructor', '='])('names %s as not modelled', (word) => {
  expect(set(word).error).toBe(`not modelled: the option ${word}`);
});

it('reads the set lines of a .vimrc', () => {
  const options = optionsOf('syntax on\nset spell nu " list\n" set paste\n:se sts=4\n');
  expect(options).toEqual({ ...DEFAULT_OPTIONS, number: true, softtabstop: 4 });
  expect([tabText(options, 1), tabText({ ...options, paste: true }, 1)]).toEqual(['   ', '\t']);
});
