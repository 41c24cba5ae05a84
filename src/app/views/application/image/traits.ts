import type { DeclaredFields, DeclaredPictures } from '../../../base/picture/PictureTraits.ts';

export const traits = {
  'show:image': {
    parameters: ['subject'],
    width: 'wide',
    pair: 'bands',
    explainsRollouts: true,
    suits: { problems: ['image-not-found', 'one-tag-two-images'], subject: ({ object }) => object },
  },
} satisfies DeclaredPictures;

export type ImageFields = DeclaredFields<typeof traits>;
