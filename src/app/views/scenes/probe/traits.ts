import type { DeclaredPictures } from '../../../base/picture/PictureTraits.ts';

export const traits = {
  'scene:probe': {
    parameters: ['beats', 'beat', 'ago', 'select'],
    width: 'wide',
    hasPlayback: true,
    tellingBeats: ['backoff', 'kill', 'out'],
  },
} satisfies DeclaredPictures;
