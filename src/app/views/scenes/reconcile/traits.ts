import type { DeclaredPictures } from '../../../base/picture/PictureTraits.ts';

export const traits = {
  'scene:reconcile': { parameters: ['beats', 'beat', 'ago'], width: 'wide', hasPlayback: true },
} satisfies DeclaredPictures;
