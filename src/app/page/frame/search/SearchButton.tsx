import { Search } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { IconButton } from '../../../base/kit/Button.tsx';
import { keyName } from '../../../base/kit/keyName.ts';
import { KEYS } from '../../../base/kit/keys.ts';
import { late } from '../../../base/kit/late.tsx';
import { setSearchOpen, useSearch } from './searchStore.ts';

const SearchDialog = late(async () => (await import('./SearchDialog.tsx')).SearchDialog);

/** Opens the search. */
export function SearchButton() {
  const { t } = useTranslation('frame');
  return (
    <IconButton
      icon={Search}
      label={t('search')}
      title={`${t('search')} (${keyName(KEYS.page.search[0])})`}
      data-id="button/search"
      aria-haspopup="dialog"
      aria-keyshortcuts="Control+K Meta+K"
      onPointerEnter={SearchDialog.prefetch}
      onClick={() => setSearchOpen(true)}
    />
  );
}

/** Renders the dialog while it is open. The shortcut also opens it in layouts without the button. */
export function SearchOverlay() {
  const isOpen = useSearch((search) => search.isOpen);
  return isOpen && <SearchDialog onClose={() => setSearchOpen(false)} />;
}
