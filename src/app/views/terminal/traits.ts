import type { DeclaredFields, DeclaredPictures } from '../../base/picture/PictureTraits.ts';

export const traits = {
  'view:terminal': { parameters: ['lines'], width: 'whole', pair: 'rows', drawsCommands: true },
} satisfies DeclaredPictures;

export type TerminalFields = DeclaredFields<typeof traits>;
