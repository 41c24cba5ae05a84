import { ManualLink } from '../../base/kit/ManualLink.tsx';
import { useView } from '../../base/stores/viewStore.ts';
import { useBegun } from './useBegun.ts';

/** Links to the manual page of the current view. The first screen leaves it out, to stay simple. */
export function ViewManualLink() {
  const view = useView((s) => s.view);
  const isBegun = useBegun();
  if (view !== 'cluster') return <ManualLink page={view} />;
  return isBegun && <ManualLink page="first-minutes" />;
}
