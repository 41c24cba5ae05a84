import type { DeclaredPictures } from '../../../base/picture/PictureTraits.ts';

export const traits = {
  'scene:request': {
    parameters: ['beats', 'beat', 'services', 'later', 'tally'],
    width: 'wide',
    hasPlayback: true,
    readsEarlierRequests: true,
    tellingBeats: ['fail', 'bounce', 'dnat', 'pick'],
  },
} satisfies DeclaredPictures;
