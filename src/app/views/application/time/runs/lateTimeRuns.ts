import { late } from '../../../../base/kit/late.tsx';
import { Loading } from '../../../../base/kit/Loading.tsx';

/** Over time for one or two runs. Its code and texts load on first use, or with `prefetch`. */
export const TimeRuns = late(async () => (await import('./TimeRuns.tsx')).TimeRuns, Loading);
