import { useTranslation } from 'react-i18next';
import { isLoopback } from '../../base/link/isLoopback.ts';
import './share.css';

/** Warns if links to a page work only on this machine. */
export function LoopbackNote({ page }: { page: string }) {
  const { t } = useTranslation('share');
  return isLoopback(page) && <p className="share-note">{t('loopback')}</p>;
}
