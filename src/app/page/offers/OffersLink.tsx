import { useTranslation } from 'react-i18next';
import { Button } from '../../base/kit/Button.tsx';
import { showView, useView } from '../../base/stores/viewStore.ts';
import { useOffersDue } from './offersDue.ts';

/** Leads from another view to the offers that wait on the map. */
export function OffersLink() {
  const { t } = useTranslation('story');
  const isElsewhere = useView((s) => s.view !== 'cluster');
  if (!useOffersDue() || !isElsewhere) return null;
  return (
    <Button look="link" data-id="button/offers" onClick={() => showView('cluster')}>
      {t('whatNext')}
    </Button>
  );
}
