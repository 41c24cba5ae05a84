import type { DeclaredFields, DeclaredPictures } from '../../base/picture/PictureTraits.ts';

export const traits = {
  'view:cluster': {
    parameters: [
      'show',
      'parts',
      'light',
      'file',
      'lines',
      'remarks',
      'select',
      'focus',
      'whole',
      'namespace',
      'details',
      'system',
      'hide',
    ],
    room: 'medium',
    drawsHops: true,
    onlyCounts: () => true,
    given: ({ file, show }) => ({
      ...(file ? { room: 'whole' } : { hasPlainRemarks: true }),
      drawsOnlyWorkers: show === 'workers',
    }),
  },
  'view:objects': {
    parameters: ['light', 'remarks', 'select', 'namespace'],
    room: 'wide',
    hasNoView: true,
    pair: 'rows',
  },
  'view:profiles': {
    parameters: ['remarks'],
    room: 'whole',
    hasNoView: true,
    drawsNoWorkloads: true,
    pair: 'rows',
  },
} satisfies DeclaredPictures;

export type ClusterFields = DeclaredFields<typeof traits>;
