import { Pencil } from 'lucide-react';
import { useTranslation } from 'react-i18next';

/** The frame and the tab of a draft. They lie over the view, so they move nothing. */
export function DraftFrame() {
  const { t } = useTranslation('diagram');
  return (
    <div className="draft-frame overlay">
      <p className="draft-tab" data-id="draft">
        <Pencil size={13} aria-hidden />
        <span>
          <b>{t('draft')}</b> · {t('draft.unapplied')}
        </span>
      </p>
    </div>
  );
}
