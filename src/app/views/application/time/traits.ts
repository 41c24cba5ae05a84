import type { DeclaredFields, DeclaredPictures } from '../../../base/picture/PictureTraits.ts';

export const traits = {
  'show:time': {
    parameters: ['subject', 'row', 'lane', 'closeup', 'since', 'table'],
    width: 'wide',
    pair: 'rows',
    hasTimeAxis: true,
    suits: {
      problems: [
        'out-of-memory',
        'liveness-restarts',
        'startup-probe-restarts',
        'init-container-fails',
        'container-crashes',
        'pod-failed',
        'job-failed',
        'readiness-fails',
        'rollout-stuck',
        'env-outdated',
        'node-pressure',
      ],
      // The wrong field may be in a ConfigMap or Secret, while the mark stays on the workload.
      subject: ({ object, at }) => (/^(?:ConfigMap|Secret)\//.test(object) ? at : object),
    },
  },
} satisfies DeclaredPictures;

export type TimeFields = DeclaredFields<typeof traits>;
