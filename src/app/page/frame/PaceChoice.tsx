import { useTranslation } from 'react-i18next';
import { Segmented } from '../../base/kit/choices.tsx';
import { PACES } from '../../base/link/readSettings.ts';
import { choosePace } from '../../base/session/choosePace.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { paceName } from './paceName.ts';

/** How fast the cluster's clock runs. */
export function PaceChoice() {
  const { t } = useTranslation('frame');
  const pace = useView((s) => s.pace);

  return (
    <Segmented
      label={t('pace')}
      idPrefix="pace"
      values={PACES}
      value={pace}
      textOf={(each) => paceName(each, t)}
      onChoose={choosePace}
    />
  );
}
