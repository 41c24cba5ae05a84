import type { DeclaredFields, DeclaredPictures } from '../../../base/picture/PictureTraits.ts';

export const traits = {
  'view:rules': {
    parameters: [
      'select',
      'client',
      'choices.node',
      'choices.tab',
      'choices.search',
      'choices.connection',
    ],
    width: 'whole',
  },
} satisfies DeclaredPictures;

export type RulesFields = DeclaredFields<typeof traits>;
