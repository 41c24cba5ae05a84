import { late } from '../../../base/kit/late.tsx';

export const LateProblemCount = late(async () => (await import('./ProblemCount.tsx')).ProblemCount);

export const LateNextProblem = late(async () => (await import('./NextProblem.tsx')).NextProblem);
