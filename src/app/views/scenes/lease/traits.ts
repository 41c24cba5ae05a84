import type { DeclaredPictures } from '../../../base/picture/PictureTraits.ts';

export const traits = {
  'scene:lease': { parameters: ['beats', 'beat', 'ago'], width: 'wide', hasPlayback: true },
} satisfies DeclaredPictures;
