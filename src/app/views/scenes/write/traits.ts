import type { DeclaredPictures } from '../../../base/picture/PictureTraits.ts';

export const traits = {
  'scene:write': {
    parameters: ['beats', 'beat', 'ago'],
    width: 'wide',
    hasPlayback: true,
    tellingBeats: ['majority'],
  },
} satisfies DeclaredPictures;
