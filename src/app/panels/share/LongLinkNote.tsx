import { useTranslation } from 'react-i18next';

const SAFE_LENGTH = 8192;

/** Warns if a link is so long that some apps would truncate it. */
export function LongLinkNote({ link }: { readonly link: string }) {
  const { t } = useTranslation('link');
  if (link.length <= SAFE_LENGTH) return null;
  return <p className="warning-note">{t('long', { length: link.length })}</p>;
}
