import { useTranslation } from 'react-i18next';
import { useLoad } from './loadStore.ts';

/** Explains calls that were lost with their Pod. A rollout keeps the caption from doing so. */
export function LostCalls() {
  const { t } = useTranslation('appLoad');
  const isLost = useLoad(({ flows }) =>
    flows.some(({ failures }) => failures.some(({ cause }) => cause === 'gone')),
  );
  return isLost && <p className="side-text">{t('lost')}</p>;
}
