import { useTranslation } from 'react-i18next';
import { useEditor } from '../../base/stores/editorStore.ts';
import './headline.css';

/** Says what the page is, until the user edits or opens another file. */
export function Headline() {
  const { t } = useTranslation('editor');
  if (!useEditor((s) => s.untouched)) return null;
  return (
    <h2 className="headline">
      {t('headline.first')} <span>{t('headline.second')}</span>
    </h2>
  );
}
