import type { DeclaredFields, DeclaredPictures } from '../../../base/picture/PictureTraits.ts';

export const traits = {
  'view:members': { parameters: ['members'], room: 'whole', pair: 'rows' },
} satisfies DeclaredPictures;

export type MembersFields = DeclaredFields<typeof traits>;
