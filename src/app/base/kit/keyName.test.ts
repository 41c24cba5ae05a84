import { expect, it, vi } from 'vitest';
import { keyName } from './keyName.ts';

it.each([
  ['X11; Linux', 'Ctrl+Z'],
  ['Macintosh', '⌘ Z'],
])('names keys as a keyboard of %s has them', (userAgent, undo) => {
  vi.stubGlobal('navigator', { userAgent });
  expect(['Mod+z', 'ArrowLeft', 'Home', '?'].map(keyName)).toEqual([undo, '←', 'Home', '?']);
});
