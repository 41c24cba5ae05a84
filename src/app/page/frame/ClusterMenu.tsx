import { ChevronDown } from 'lucide-react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { late } from '../../base/kit/late.tsx';
import type { MenuEntry } from '../../base/kit/LazyMenu.tsx';
import { LazyMenu } from '../../base/kit/LazyMenu.tsx';
import { namespaceOf, useContextOf } from '../../base/stores/contextStore.ts';
import { useWork } from '../../base/stores/workStore.ts';
import { useSavedWorkEntries } from './useSavedWorkEntries.ts';

const DIALOGS = {
  newCluster: late(
    async () => (await import('./newCluster/NewClusterDialog.tsx')).NewClusterDialog,
  ),
  profiles: late(
    async () => (await import('../../panels/profiles/ProfilesDialog.tsx')).ProfilesDialog,
  ),
};

/** The menu My cluster: a new cluster, the profile and namespace, and saved work. */
export function ClusterMenu() {
  const { t } = useTranslation('frame');
  const [open, setOpen] = useState<keyof typeof DIALOGS>();
  const profile = useContextOf((c) => c.profile);
  const namespace = useContextOf(namespaceOf);
  const workName = useWork((work) => work.name);
  const title = workName === '' ? t('myCluster') : `${t('myCluster')}: ${workName}`;
  const saved = useSavedWorkEntries();
  const entries = (): readonly MenuEntry[] => [
    { id: 'button/new-cluster', label: `${t('newCluster')}…`, act: () => setOpen('newCluster') },
    {
      id: 'button/profile',
      label: `${t('profile')}…`,
      hint: `${profile} › ${namespace}`,
      act: () => setOpen('profiles'),
    },
    ...saved.map((entry, i) => (i === 0 ? { ...entry, apart: true } : entry)),
  ];
  // Apply goes to this profile and namespace, so any but the defaults must be visible.
  const name = [title, profile !== 'lab' && profile, namespace !== 'default' && namespace]
    .filter(Boolean)
    .join(' › ');
  const Opened = open && DIALOGS[open];
  return (
    <>
      <LazyMenu name={name} dataId="button/cluster" className="btn bare" entries={entries}>
        <span className="cut">{name}</span>
        <ChevronDown size={14} strokeWidth={1.75} aria-hidden className="ic flip" />
      </LazyMenu>
      {Opened && <Opened onClose={() => setOpen(undefined)} />}
    </>
  );
}
