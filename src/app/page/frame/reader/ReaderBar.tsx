import { ArrowLeft, Link, Menu, X } from 'lucide-react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Button, IconButton } from '../../../base/kit/Button.tsx';
import { late } from '../../../base/kit/late.tsx';
import { useEscape } from '../../../base/kit/useEscape.ts';
import { LanguageMenu } from '../../../base/link/LanguageMenu.tsx';
import { CourseBar } from '../../curriculum/bar/CourseBar.tsx';
import { useRehearsed } from '../../lectures/articleStore.ts';
import { openSlides } from '../../reader/readerActions.ts';
import { Brand } from '../Brand.tsx';
import { PageLink } from '../experiment/PageLink.tsx';
import { PresentMenu } from '../menus/PresentMenu.tsx';
import { panelName } from '../panels.ts';
import { SearchButton } from '../search/SearchButton.tsx';
import { ThemeButton } from '../ThemeButton.tsx';

const LinkDialog = late(
  async () => (await import('../../recorder/sharing/SlideLinkDialog.tsx')).SlideLinkDialog,
);

function Tools() {
  const { t } = useTranslation('frame');
  const [isSharing, setSharing] = useState(false);
  const isOpen = useRehearsed((rehearsed) => rehearsed !== undefined);
  return (
    <>
      <SearchButton />
      <Button
        look="bare"
        icon={Link}
        data-id="button/share"
        aria-haspopup="dialog"
        disabled={!isOpen}
        onClick={() => setSharing(true)}
      >
        {t('share')}
      </Button>
      <PresentMenu disabled={!isOpen} onArticle={() => void openSlides()} />
      <LanguageMenu short={false} />
      <ThemeButton />
      {isSharing && <LinkDialog onClose={() => setSharing(false)} />}
    </>
  );
}

/** The top bar of an article. */
export function ReaderBar({ itemKey, isNarrow }: { itemKey: string; isNarrow: boolean }) {
  const { t, i18n } = useTranslation('frame');
  const [hasMenu, setMenu] = useState(false);
  useEscape(hasMenu && (() => setMenu(false)));
  const wayOut = (
    <PageLink className="btn bare" data-id="button/lessons-page" to={{ panel: 'lessons' }}>
      <ArrowLeft size={16} strokeWidth={1.75} />
      {panelName('lessons', i18n.language)}
    </PageLink>
  );
  return (
    <header className={isNarrow ? 'narrow-head' : undefined}>
      <div className="bar reader-bar">
        {!isNarrow && <Brand name />}
        <div className="grow flex-row">
          <CourseBar itemKey={itemKey} fallback={wayOut} />
        </div>
        {isNarrow ? (
          <IconButton
            icon={hasMenu ? X : Menu}
            label={t('settings')}
            data-id="button/settings"
            aria-expanded={hasMenu}
            onClick={() => setMenu(!hasMenu)}
          />
        ) : (
          <Tools />
        )}
      </div>
      {isNarrow && hasMenu && (
        <nav className="reader-menu flex-spread" aria-label={t('settings')}>
          <Tools />
        </nav>
      )}
    </header>
  );
}
