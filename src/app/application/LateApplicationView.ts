import { withTexts } from '../i18n/withTexts.ts';
import { late } from '../kit/late.tsx';
import { Loading } from '../kit/Loading.tsx';

export const LateApplicationView = late(
  withTexts(
    [
      'application',
      'pod',
      'diagram',
      'problems',
      'request',
      'security',
      'reach',
      'stream',
      'rollout',
    ],
    async () => (await import('./ApplicationView.tsx')).ApplicationView,
  ),
  Loading,
);
