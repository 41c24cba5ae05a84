import type { DeclaredPictures } from '../../../base/picture/PictureTraits.ts';

export const traits = {
  'scene:gates': { parameters: ['beats', 'beat', 'ago'], width: 'wide', hasPlayback: true },
} satisfies DeclaredPictures;
