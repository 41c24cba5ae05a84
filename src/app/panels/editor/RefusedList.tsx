import { X } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { MANIFEST_MAX } from '../../../kubectl/manifest/manifestMax.ts';
import { dismissRefused, useRefused } from './incoming.ts';

/** Lists rejected files and texts, each with its reason. Open files are unchanged. */
export function RefusedList() {
  const { t } = useTranslation('editor');
  const refused = useRefused();
  if (refused.length === 0) return null;
  return (
    <div role="alert" className="refused">
      <ul>
        {refused.map(({ code, params }, i) => (
          <li key={i}>{t(`refused.${code}`, { ...params, limit: MANIFEST_MAX / 1e6 })}</li>
        ))}
      </ul>
      <button type="button" className="btn bare" aria-label={t('forget')} onClick={dismissRefused}>
        <X size={14} aria-hidden />
      </button>
    </div>
  );
}
