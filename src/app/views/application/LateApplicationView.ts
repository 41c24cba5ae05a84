import { late } from '../../base/kit/late.tsx';
import { Loading } from '../../base/kit/Loading.tsx';

export const LateApplicationView = late(
  async () => (await import('./ApplicationView.tsx')).ApplicationView,
  Loading,
);
