import { SunMoon } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { IconButton } from '../../base/kit/Button.tsx';
import { storage } from '../../base/kit/storage.ts';
import { THEME_KEY } from '../../base/link/readSettings.ts';

function toggleTheme(): void {
  const { dataset } = document.documentElement;
  const theme = dataset['theme'] === 'dark' ? 'light' : 'dark';
  dataset['theme'] = theme;
  storage.write(THEME_KEY, theme);
}

/** Switches between the light and the dark theme. */
export function ThemeButton() {
  const { t } = useTranslation('frame');
  return (
    <IconButton icon={SunMoon} label={t('theme')} data-id="button/theme" onClick={toggleTheme} />
  );
}
