import type { DeclaredPictures } from '../../../base/picture/PictureTraits.ts';

export const traits = {
  'scene:network': {
    parameters: ['beats', 'beat', 'choices.station'],
    room: 'wide',
    hasPlayback: true,
    tellingBeats: ['wire'],
  },
} satisfies DeclaredPictures;
