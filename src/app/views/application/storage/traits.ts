import type { DeclaredFields, DeclaredPictures } from '../../../base/picture/PictureTraits.ts';

export const traits = {
  'show:storage': {
    parameters: ['subject', 'choices.whatIf', 'choices.path'],
    width: 'wide',
    explainsRealCluster: true,
    explainsRollouts: true,
    suits: {
      subject: ({ storage }) => storage,
      kinds: ['PersistentVolumeClaim', 'PersistentVolume'],
    },
  },
} satisfies DeclaredPictures;

export type StorageFields = DeclaredFields<typeof traits>;
