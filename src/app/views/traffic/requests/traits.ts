import type { DeclaredFields, DeclaredPictures } from '../../../base/picture/PictureTraits.ts';

export const traits = {
  'view:requests': { parameters: ['select', 'client'], room: 'whole', pair: 'rows' },
  'view:picks': { parameters: ['select', 'client', 'remarks'], room: 'whole', pair: 'rows' },
} satisfies DeclaredPictures;

export type RequestsFields = DeclaredFields<typeof traits>;
