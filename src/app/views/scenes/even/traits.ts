import type { DeclaredPictures } from '../../../base/picture/PictureTraits.ts';

export const traits = {
  'scene:even': { parameters: ['beats', 'beat'], width: 'wide', hasPlayback: true },
} satisfies DeclaredPictures;
