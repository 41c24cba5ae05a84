import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it, vi } from 'vitest';
import type { Picture } from '../../base/picture/PictureEntry.ts';
import { loadPicture, useLoadedPicture } from './loadPicture.ts';

vi.mock('react-i18next', () => ({ useTranslation: () => ({ i18n: { language: 'en' } }) }));
vi.mock('./pictureTable.ts', () => ({
  pictureName: () => 'scene:request',
  traitsOf: () => ({}),
  loadEntry: async () => ({ drawing: async () => () => null }),
}));

it('keeps the component of a picture when a later slide loads it again', async () => {
  const picture = { scene: 'request' } as Picture;
  const drawn = vi.fn((_: unknown) => null);
  const Slide = () => drawn(useLoadedPicture(picture)?.Drawing);
  for (let slide = 0; slide < 2; slide++) {
    await loadPicture(picture);
    renderToStaticMarkup(createElement(Slide));
  }
  const [first, second] = drawn.mock.calls.flat();
  expect(first).toBeTypeOf('function');
  expect(second).toBe(first);
});
