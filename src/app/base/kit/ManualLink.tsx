import { BookOpenText } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { LinkedPage } from './manualUrl.ts';
import { manualUrl } from './manualUrl.ts';

interface Props {
  readonly page: LinkedPage;
  /** Without a text, the link is a small icon for a toolbar. */
  readonly hasText?: boolean;
  /** The toolbar's own label for the icon. */
  readonly children?: ReactNode;
}

/** Opens a page of the manual in a new tab, so that the cluster keeps running. */
export function ManualLink({ page, hasText, children }: Props) {
  const { t, i18n } = useTranslation('frame');
  return (
    <a
      className={hasText ? 'btn' : 'btn bare btn-small'}
      href={manualUrl(page, i18n.language)}
      target="_blank"
      rel="noreferrer"
      aria-label={t('manual')}
      title={t('manual')}
      data-id={`manual/${page}`}
    >
      <BookOpenText size={16} strokeWidth={1.75} />
      {hasText ? t('manual') : children}
    </a>
  );
}
