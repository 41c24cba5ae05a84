import type { DeclaredPictures } from '../../../base/picture/PictureTraits.ts';

export const traits = {
  'scene:schedule': {
    parameters: ['beats', 'beat', 'ago', 'select'],
    width: 'wide',
    hasPlayback: true,
    pair: 'bands',
    drawsOnlyWorkers: true,
    tellingBeats: ['pending', 'choose', 'score', 'filter'],
  },
} satisfies DeclaredPictures;
