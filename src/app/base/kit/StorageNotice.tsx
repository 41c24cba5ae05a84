import { useTranslation } from 'react-i18next';
import { Button } from './Button.tsx';
import './storageNotice.css';
import { dismissStorageProblems, useStorageProblems } from './storage.ts';

/** Shows a one-time notice that browser storage is unavailable or full, with the consequences. */
export function StorageNotice({ onMakeRoom }: { onMakeRoom: () => void }) {
  const { t } = useTranslation('faults');
  const problems = useStorageProblems();
  if (problems.length === 0) return null;
  return (
    <output className="storage-notice toast flex-row" data-id="notice/storage">
      <div>
        {problems.map((p) => (
          <p key={p}>{t(`storage.${p}`)}</p>
        ))}
        {problems.includes('full') && (
          <Button look="primary" onClick={onMakeRoom}>
            {t('storage.makeRoom')}
          </Button>
        )}
      </div>
      <Button onClick={dismissStorageProblems}>{t('close')}</Button>
    </output>
  );
}
