import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ProfileRow } from '../../../protocol/profiles.ts';
import { clusters } from '../../base/session/clusters.ts';
import { NewProfile } from './NewProfile.tsx';
import { ProfileItem } from './ProfileItem.tsx';
import { Button } from '../../base/kit/Button.tsx';
import { Dialog } from '../../base/kit/Dialog.tsx';
import '../../base/kit/fields.css';
import './profiles.css';

/** The tree of profiles, each a cluster, and their namespaces. */
export function ProfilesDialog({ onClose }: { onClose: () => void }) {
  const { t } = useTranslation('profiles');
  const [rows, setRows] = useState<readonly ProfileRow[]>([]);
  const [failed, setFailed] = useState('');
  useEffect(() => {
    void clusters.list().then(setRows);
  }, []);
  const refresh = async (): Promise<void> => setRows(await clusters.list());
  /** Does something that may be refused; the reason is shown. */
  const attempt = async (act: Promise<void>, then: () => unknown): Promise<void> => {
    setFailed('');
    try {
      await act;
      await then();
    } catch (e) {
      setFailed(e instanceof Error ? e.message : String(e));
    }
  };
  return (
    <Dialog className="profiles" title={t('title')} about={t('about')} onClose={onClose}>
      <ul className="tree flex-column">
        {rows.map((p) => (
          <ProfileItem
            key={p.name}
            profile={p}
            onOpen={() => void attempt(clusters.open(p.name), onClose)}
            onDelete={() => void attempt(clusters.remove(p.name), refresh)}
          />
        ))}
      </ul>
      <NewProfile onCreate={(name, size) => attempt(clusters.start(name, size), onClose)} />
      {failed !== '' && <p role="alert">{failed}</p>}
      <footer>
        <small className="grow fine-print">{t('kept')}</small>
        <Button onClick={onClose}>{t('close')}</Button>
      </footer>
    </Dialog>
  );
}
