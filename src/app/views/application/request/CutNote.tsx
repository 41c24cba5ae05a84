import { useTranslation } from 'react-i18next';
import { BODY_MAX } from '../../../../protocol/cutBody.ts';

/** Says that a response goes on beyond what is shown. */
export function CutNote() {
  const { t } = useTranslation('request');
  return (
    <p className="warning-note" data-id="visit/cut">
      {t('page.cut', { most: BODY_MAX })}
    </p>
  );
}
