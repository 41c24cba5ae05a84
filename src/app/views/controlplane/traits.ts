import type { DeclaredPictures } from '../../base/picture/PictureTraits.ts';

export const traits = {
  'view:controlplane': {
    parameters: ['light'],
    room: 'whole',
    hasPlayback: true,
    drawsNoWorkloads: true,
  },
} satisfies DeclaredPictures;
