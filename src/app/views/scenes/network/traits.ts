import type { DeclaredPictures } from '../../../base/picture/PictureTraits.ts';

export const traits = {
  'scene:network': {
    parameters: ['beats', 'beat', 'choices.station'],
    width: 'wide',
    hasPlayback: true,
    tellingBeats: ['wire'],
  },
} satisfies DeclaredPictures;
