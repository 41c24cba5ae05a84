import { useTranslation } from 'react-i18next';
import { isLoopback } from '../../base/link/isLoopback.ts';
import { pageAddress } from './makeShare.ts';
import './share.css';

/** Warns if links to this page work only on this machine. */
export function LoopbackNote() {
  const { t } = useTranslation('share');
  return isLoopback(pageAddress()) && <p className="share-note">{t('loopback')}</p>;
}
