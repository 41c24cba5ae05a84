import { ChevronDown, ChevronRight } from 'lucide-react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { namespaceOf, useContextOf } from '../../base/stores/contextStore.ts';
import { withTexts } from '../../base/i18n/withTexts.ts';
import { Button } from '../../base/kit/Button.tsx';
import { late } from '../../base/kit/late.tsx';

/** The tree of profiles and namespaces, loaded with its first use. */
export const ProfilesDialog = late(
  withTexts(['profiles'], async () => (await import('./ProfilesDialog.tsx')).ProfilesDialog),
);

const ICON = { size: 14, strokeWidth: 1.75, 'aria-hidden': true } as const;

/** Shows kubectl's current profile and namespace, and opens the tree of all profiles. */
export function ProfilesButton() {
  const { t } = useTranslation('frame');
  const [open, setOpen] = useState(false);
  const profile = useContextOf((c) => c.profile);
  const namespace = useContextOf(namespaceOf);
  return (
    <>
      <Button
        look="bare"
        label={`${t('profile')}: ${profile}, ${namespace}`}
        className="crumb"
        data-id="button/profile"
        aria-haspopup="dialog"
        onPointerEnter={ProfilesDialog.prefetch}
        onClick={() => setOpen(true)}
      >
        <span className="cut">{profile}</span> <ChevronRight {...ICON} className="ic flip" />{' '}
        <b>{namespace}</b>
        <ChevronDown {...ICON} className="ic" />
      </Button>
      {open && <ProfilesDialog onClose={() => setOpen(false)} />}
    </>
  );
}
