import { expect, it } from 'vitest';
import { previewImage } from './previewImage.ts';

const callouts = ['a', 'b'].map((name) => ({ name, says: { en: name, ko: name } }));
const hiding = (...hide: string[]) =>
  previewImage({
    thumbnail: 'all',
    bareThumbnail: 'bare',
    evidence: { callouts, fields: { hide } },
  });

it('the preview follows hidden callouts, or says that it cannot', () => {
  expect(hiding()).toEqual({ url: 'all' });
  expect(hiding('a', 'b')).toEqual({ url: 'bare' });
  expect(hiding('b')).toEqual({ url: 'all', caveat: 'callouts' });
  expect(previewImage({})).toEqual({ caveat: 'missing' });
});
