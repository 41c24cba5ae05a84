import { useTranslation } from 'react-i18next';
import './storageNotice.css';
import { dismissStorageProblems, useStorageProblems } from './storage.ts';

/** Shows a one-time notice that browser storage is unavailable, with the consequences. */
export function StorageNotice() {
  const { t } = useTranslation('faults');
  const problems = useStorageProblems();
  if (problems.length === 0) return null;
  return (
    <output className="storage-notice" data-id="notice/storage">
      <div>
        {problems.map((p) => (
          <p key={p}>{t(`storage.${p}`)}</p>
        ))}
      </div>
      <button type="button" onClick={dismissStorageProblems}>
        {t('close')}
      </button>
    </output>
  );
}
