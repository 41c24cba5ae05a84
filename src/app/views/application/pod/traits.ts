import type { DeclaredFields, DeclaredPictures } from '../../../base/picture/PictureTraits.ts';

export const traits = {
  'show:pod': {
    parameters: ['subject', 'select'],
    width: 'wide',
    opensPod: true,
    revealsNoCauses: true,
    suits: {
      // These happen to one container, which the diagram does not draw.
      problems: [
        'out-of-memory',
        'liveness-restarts',
        'startup-probe-restarts',
        'init-container-fails',
      ],
      subject: ({ pods }) => pods[0],
    },
  },
} satisfies DeclaredPictures;

export type PodFields = DeclaredFields<typeof traits>;
