import { withTexts } from '../../base/i18n/withTexts.ts';
import { late } from '../../base/kit/late.tsx';
import { Loading } from '../../base/kit/Loading.tsx';

export const LateApplicationView = late(
  withTexts(
    [
      'application',
      'pod',
      'images',
      'diagram',
      'ruleMarks',
      'change',
      'problems',
      'request',
      'security',
      'reach',
      'appLoad',
      'loadResults',
      'rollout',
    ],
    async () => (await import('./ApplicationView.tsx')).ApplicationView,
  ),
  Loading,
);
