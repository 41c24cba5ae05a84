import { Presentation, SunMoon } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { LANGUAGES } from '../i18n/languages.ts';
import { switchLanguage } from '../i18n/startI18n.ts';
import { fetchClicked } from '../kit/fetchLate.ts';
import type { MenuEntry } from '../kit/LazyMenu.tsx';
import { LazyMenu } from '../kit/LazyMenu.tsx';
import { storage } from '../kit/storage.ts';
import { THEME_KEY } from '../link/readSettings.ts';
import { ShareButton } from '../share/ShareButton.tsx';
import { useView } from '../stores/viewStore.ts';
import { KeysButton } from './keys/KeysButton.tsx';

const ICON = { size: 16, strokeWidth: 1.75, 'aria-hidden': true, className: 'ic' } as const;

function toggleTheme(): void {
  const { dataset } = document.documentElement;
  const theme = dataset['theme'] === 'dark' ? 'light' : 'dark';
  dataset['theme'] = theme;
  storage.write(THEME_KEY, theme);
}

function present(): void {
  useView.getState().setPresenting(true);
  void document.documentElement.requestFullscreen?.().catch(() => undefined);
}

function LanguageMenu() {
  const { t, i18n } = useTranslation('frame');
  const entries = (): readonly MenuEntry[] =>
    LANGUAGES.map(({ id, name: label }) => ({
      id: `language/${id}`,
      label,
      checked: i18n.language === id,
      act: () => void fetchClicked(() => switchLanguage(id)),
    }));
  return (
    <LazyMenu
      name={t('language')}
      dataId="button/language"
      className="btn bare strong"
      entries={entries}
    >
      <b>{LANGUAGES.find(({ id }) => id !== i18n.language)?.sign}</b>
    </LazyMenu>
  );
}

/** Share, present, keys, language and theme. */
export function PageButtons() {
  const { t } = useTranslation('frame');
  return (
    <div className="icons">
      <ShareButton />
      <button
        type="button"
        className="btn bare"
        data-id="button/present"
        aria-label={t('present')}
        title={t('present')}
        onClick={present}
      >
        <Presentation {...ICON} />
      </button>
      <KeysButton />
      <LanguageMenu />
      <button
        type="button"
        className="btn bare"
        data-id="button/theme"
        aria-label={t('theme')}
        title={t('theme')}
        onClick={toggleTheme}
      >
        <SunMoon {...ICON} />
      </button>
    </div>
  );
}
