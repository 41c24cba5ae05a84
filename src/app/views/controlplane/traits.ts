import type { DeclaredPictures } from '../../base/picture/PictureTraits.ts';

export const traits = {
  'view:controlplane': {
    parameters: ['light'],
    width: 'whole',
    hasPlayback: true,
    drawsNoWorkloads: true,
  },
} satisfies DeclaredPictures;
