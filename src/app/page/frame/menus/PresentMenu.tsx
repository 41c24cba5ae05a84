import { Presentation } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { late } from '../../../base/kit/late.tsx';
import { MenuButton } from '../../../base/kit/MenuButton.tsx';

const PresentEntries = late(async () => (await import('./PresentEntries.tsx')).PresentEntries);

interface Props {
  /** Opens the slides of the article on screen. */
  readonly onArticle?: () => void;
  readonly disabled?: boolean;
}

/** Opens the menu of what can be presented. */
export function PresentMenu({ onArticle, disabled = false }: Props) {
  const { t } = useTranslation('frame');
  return (
    <MenuButton
      name={t('present')}
      dataId="button/present"
      className="btn bare"
      disabled={disabled}
      prefetch={PresentEntries.prefetch}
      renderMenu={(state) => <PresentEntries {...state} onArticle={onArticle} />}
    >
      <Presentation size={16} strokeWidth={1.75} aria-hidden />
      {t('present')}
    </MenuButton>
  );
}
