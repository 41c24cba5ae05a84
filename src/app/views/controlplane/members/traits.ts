import type { DeclaredFields, DeclaredPictures } from '../../../base/picture/PictureTraits.ts';

export const traits = {
  'view:members': { parameters: ['members'], width: 'whole', pair: 'rows' },
} satisfies DeclaredPictures;

export type MembersFields = DeclaredFields<typeof traits>;
