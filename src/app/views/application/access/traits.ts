import type { DeclaredFields, DeclaredPictures } from '../../../base/picture/PictureTraits.ts';

export const traits = {
  'show:access': {
    parameters: ['subject', 'access', 'choices.components'],
    width: 'wide',
    revealsNoCauses: true,
    drawsNoWorkloads: true,
  },
} satisfies DeclaredPictures;

export type AccessFields = DeclaredFields<typeof traits>;
