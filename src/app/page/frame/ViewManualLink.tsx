import { useTranslation } from 'react-i18next';
import { ManualLink } from '../../base/kit/ManualLink.tsx';
import { useView } from '../../base/stores/viewStore.ts';
import { useBegun } from './useBegun.ts';

/** Links to the manual page of the current view. The first screen leaves it out, to stay simple. */
export function ViewManualLink() {
  const { t } = useTranslation('frame');
  const view = useView((s) => s.view);
  const isBegun = useBegun();
  if (view === 'cluster' && !isBegun) return null;
  return (
    <ManualLink page={view === 'cluster' ? 'first-minutes' : view}>
      <span className="view-word">{t('manual')}</span>
    </ManualLink>
  );
}
