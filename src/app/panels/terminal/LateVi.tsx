import { useTranslation } from 'react-i18next';
import { late } from '../../base/kit/late.tsx';
import { mayTakeFocus } from './mayTakeFocus.ts';

/** Holds the focus, so that keys which are meant for the file reach neither the shell nor the page. */
function Loading() {
  const { t } = useTranslation('terminal');
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions -- takes no input
    <output
      className="terminal-waiting"
      tabIndex={-1}
      data-own-keys
      ref={(element) => void (mayTakeFocus() && element?.focus())}
      onKeyDown={(e) => e.stopPropagation()}
    >
      {t('loadingEditor')}
    </output>
  );
}

/** The editor in the terminal's place, which loads with its first use. */
export const LateVi = late(async () => (await import('./vi/Vi.tsx')).Vi, Loading);

/** Begins to load the editor while a command that will open it is still being typed. */
export function prefetchViFor(line: string): void {
  if (/\b(?:vim?|nano|edit) $/.test(line)) LateVi.prefetch();
}
