import type { DeclaredFields, DeclaredPictures } from '../../../base/picture/PictureTraits.ts';

export const traits = {
  'view:path': { parameters: ['select', 'client', 'services'], width: 'whole' },
} satisfies DeclaredPictures;

export type PathFields = DeclaredFields<typeof traits>;
