import { late } from '../../../base/kit/late.tsx';
import { Loading } from '../../../base/kit/Loading.tsx';

/** `only` names the one part that a block shows. */
export const LateTrafficView = late<{ readonly only?: 'path' | 'race' }>(
  async () => (await import('./TrafficView.tsx')).TrafficView,
  Loading,
);
