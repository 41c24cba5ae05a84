import type { DeclaredFields, DeclaredPictures } from '../../../base/picture/PictureTraits.ts';

export const traits = {
  'view:requests': { parameters: ['select', 'client'], width: 'whole', pair: 'rows' },
  'view:picks': { parameters: ['select', 'client', 'remarks'], width: 'whole', pair: 'rows' },
} satisfies DeclaredPictures;

export type RequestsFields = DeclaredFields<typeof traits>;
