import type { DeclaredFields, DeclaredPictures } from '../../../base/picture/PictureTraits.ts';

export const traits = {
  'show:matrix': { parameters: ['subject', 'cell', 'choices.case'], width: 'wide' },
} satisfies DeclaredPictures;

export type MatrixFields = DeclaredFields<typeof traits>;
