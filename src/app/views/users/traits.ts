import type { DeclaredFields, DeclaredPictures } from '../../base/picture/PictureTraits.ts';

export const traits = {
  'view:load': {
    parameters: ['select', 'client', 'choices.figures'],
    width: 'whole',
    hasNoView: true,
  },
} satisfies DeclaredPictures;

export type LoadFields = DeclaredFields<typeof traits>;
