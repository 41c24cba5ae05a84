import { useTranslation } from 'react-i18next';
import type { WorkEntry } from '../workEntries.ts';

/** Returns an entry's learner: a name, or '' for an earlier learner without one. */
function learnerOf({ kind, name, removed, owner }: WorkEntry): string | undefined {
  return kind === 'progress' && (name !== '' || removed) ? name : owner;
}

/** Says whose work a backup would hold. On a shared computer, that includes the earlier learners. */
export function BackupOwners({ entries }: { entries: readonly WorkEntry[] }) {
  const { t, i18n } = useTranslation('keep');
  const learners = [...new Set(entries.flatMap((entry) => learnerOf(entry) ?? []))];
  if (learners.length === 0) return null;
  const names = new Intl.ListFormat(i18n.language).format(
    learners.map((name) => name || t('backup.unnamed')),
  );
  return (
    <small data-id="backup/owners">
      <b>{t('backup.owners', { names })}</b> {t('backup.leaveOut')}
    </small>
  );
}
