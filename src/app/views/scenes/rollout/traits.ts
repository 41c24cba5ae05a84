import type { DeclaredPictures } from '../../../base/picture/PictureTraits.ts';

export const traits = {
  'scene:rollout': {
    parameters: ['beats', 'beat', 'select'],
    width: 'wide',
    hasPlayback: true,
    pair: 'rows',
    // Only the middle of a rollout has Pods of both versions.
    tellingBeats: 'middle',
  },
} satisfies DeclaredPictures;
