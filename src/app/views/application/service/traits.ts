import type { DeclaredFields, DeclaredPictures } from '../../../base/picture/PictureTraits.ts';

export const traits = {
  'show:service': {
    parameters: ['subject', 'choices.way', 'choices.forwards'],
    width: 'wide',
    pair: 'bands',
    suits: {
      problems: [
        'ingress-port-missing',
        'service-port-missing',
        'target-port-closed',
        'endpoint-refuses',
        'target-port-name-missing',
        'listens-on-loopback',
      ],
      subject: ({ at, other }) => [at, other].find((key) => key.startsWith('Service/')),
    },
  },
} satisfies DeclaredPictures;

export type ServiceFields = DeclaredFields<typeof traits>;
