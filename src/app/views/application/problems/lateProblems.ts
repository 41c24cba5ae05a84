import { withTexts } from '../../../base/i18n/withTexts.ts';
import { late } from '../../../base/kit/late.tsx';

export const LateProblemCount = late(
  withTexts(['problems'], async () => (await import('./ProblemCount.tsx')).ProblemCount),
);

export const LateNextProblem = late(
  withTexts(['problems'], async () => (await import('./NextProblem.tsx')).NextProblem),
);
