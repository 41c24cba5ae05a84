import { Presentation } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { late } from '../../../base/kit/late.tsx';
import { MenuButton } from '../../../base/kit/MenuButton.tsx';
import { present } from '../presenting.tsx';

const PresentEntries = late(async () => (await import('./PresentEntries.tsx')).PresentEntries);

interface Props {
  /** Presents this screen, on a page that has its own way to do that. */
  readonly onScreen?: () => void;
  readonly disabled?: boolean;
}

/** Opens the menu of what can be presented. */
export function PresentMenu({ onScreen = present, disabled = false }: Props) {
  const { t } = useTranslation('frame');
  return (
    <MenuButton
      name={t('present')}
      dataId="button/present"
      className="btn bare"
      disabled={disabled}
      prefetch={PresentEntries.prefetch}
      renderMenu={(state) => <PresentEntries {...state} onScreen={onScreen} />}
    >
      <Presentation size={16} strokeWidth={1.75} aria-hidden />
      {t('present')}
    </MenuButton>
  );
}
