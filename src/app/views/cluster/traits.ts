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
    width: 'medium',
    drawsHops: true,
    hasUsers: true,
    onlyCounts: () => true,
    given: ({ file, show }) => ({
      ...(file ? { width: 'whole' } : { hasPlainRemarks: true }),
      drawsOnlyWorkers: show === 'workers',
    }),
  },
  'view:objects': {
    parameters: ['light', 'remarks', 'select', 'namespace'],
    width: 'wide',
    hasNoView: true,
    pair: 'rows',
  },
  'view:profiles': {
    parameters: ['remarks'],
    width: 'whole',
    hasNoView: true,
    drawsNoWorkloads: true,
    pair: 'rows',
  },
} satisfies DeclaredPictures;

export type ClusterFields = DeclaredFields<typeof traits>;
