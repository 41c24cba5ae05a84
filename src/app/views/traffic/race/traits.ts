import type { DeclaredFields, DeclaredPictures } from '../../../base/picture/PictureTraits.ts';

export const traits = {
  'view:race': {
    parameters: ['select', 'client', 'services', 'backend', 'choices.figures'],
    width: 'whole',
    pair: 'rows',
    hasPlayback: true,
    drawsNoWorkloads: true,
    hasControl: true,
  },
} satisfies DeclaredPictures;

export type RaceFields = DeclaredFields<typeof traits>;
