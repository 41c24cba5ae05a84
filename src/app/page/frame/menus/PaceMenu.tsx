import { ChevronDown } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { late } from '../../../base/kit/late.tsx';
import { MenuButton } from '../../../base/kit/MenuButton.tsx';
import { useView } from '../../../base/stores/viewStore.ts';
import { paceName } from '../paceName.ts';

const PaceEntries = late(async () => (await import('./PaceEntries.tsx')).PaceEntries);

/** Shows the pace, and opens its menu. */
export function PaceMenu() {
  const { t } = useTranslation('frame');
  const pace = useView((s) => s.pace);
  return (
    <MenuButton
      name={`${t('pace')}: ${paceName(pace, t)}`}
      dataId="button/pace"
      className="btn bare"
      prefetch={PaceEntries.prefetch}
      renderMenu={(state) => <PaceEntries {...state} />}
    >
      <span className="pace-word">{t('pace')}:</span> {paceName(pace, t)}
      <ChevronDown size={14} strokeWidth={1.75} aria-hidden className="ic flip" />
    </MenuButton>
  );
}
