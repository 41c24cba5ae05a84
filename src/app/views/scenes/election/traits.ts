import type { DeclaredPictures } from '../../../base/picture/PictureTraits.ts';

export const traits = {
  'scene:election': { parameters: ['beats', 'beat', 'ago'], width: 'wide', hasPlayback: true },
} satisfies DeclaredPictures;
