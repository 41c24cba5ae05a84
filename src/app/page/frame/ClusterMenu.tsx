import { ChevronDown } from 'lucide-react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { MenuEntry } from '../../base/kit/LazyMenu.tsx';
import { LazyMenu } from '../../base/kit/LazyMenu.tsx';
import { ProfilesDialog } from '../../panels/profiles/ProfilesButton.tsx';
import { namespaceOf, useContextOf } from '../../base/stores/contextStore.ts';
import { useWork } from '../../base/stores/workStore.ts';
import { useScenarios } from './ScenarioMenu.tsx';

/** Profile, namespace and number of nodes as one menu. */
export function ClusterMenu() {
  const { t } = useTranslation('frame');
  const [open, setOpen] = useState(false);
  const profile = useContextOf((c) => c.profile);
  const namespace = useContextOf(namespaceOf);
  const workName = useWork((work) => work.name);
  const title = workName === '' ? t('myCluster') : `${t('myCluster')}: ${workName}`;
  const scenarios = useScenarios();
  const entries = (): readonly MenuEntry[] => [
    {
      id: 'button/profile',
      label: `${t('profile')}…`,
      hint: `${profile} › ${namespace}`,
      act: () => setOpen(true),
    },
    ...scenarios.entries().map((entry, i) => (i === 0 ? { ...entry, apart: true } : entry)),
  ];
  // Apply goes to this namespace, so another one than the default must be visible.
  const name = namespace === 'default' ? title : `${title} › ${namespace}`;
  return (
    <>
      <LazyMenu name={name} dataId="button/cluster" className="btn bare" entries={entries}>
        <span className="cut">{name}</span>
        <ChevronDown size={14} strokeWidth={1.75} aria-hidden className="ic flip" />
      </LazyMenu>
      {open && <ProfilesDialog onClose={() => setOpen(false)} />}
    </>
  );
}
