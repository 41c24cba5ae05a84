import type { DeclaredPictures } from '../../base/picture/PictureTraits.ts';

export const traits = {
  'view:controlplane': { parameters: [], room: 'whole', hasPlayback: true },
} satisfies DeclaredPictures;
