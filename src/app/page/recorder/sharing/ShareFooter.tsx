import { Check, Download, Link } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../../base/kit/Button.tsx';
import { CopyButton } from '../../../base/kit/CopyButton.tsx';
import { download } from '../../../base/kit/download.ts';

interface Props {
  /** It is '' while it is made, and undefined if the file is too large for a link. */
  readonly link: string | undefined;
  /** The text of the file, or '' while it is incomplete. */
  readonly source: string;
  /** The file is named after the title, or else after the ID. */
  readonly title: string;
  readonly id: string;
  readonly onClose: () => void;
}

/** The buttons of a dialog that shares a lecture or a course. */
export function ShareFooter({ link, source, title, id, onClose }: Props) {
  const { t } = useTranslation('recording');
  const isLong = link === undefined;
  const name = title.match(/[\p{L}\p{N}]+/gu)?.join('-') ?? id;
  return (
    <footer>
      <CopyButton text={link ?? ''} className={isLong ? 'btn' : 'btn primary'}>
        {(copied) => (
          <>
            {copied ? <Check size={16} aria-hidden /> : <Link size={16} aria-hidden />}
            {t(copied ? 'share.copied' : 'share.copy')}
          </>
        )}
      </CopyButton>
      <Button
        look={isLong ? 'primary' : 'outlined'}
        icon={Download}
        data-id="recording/download"
        disabled={source === ''}
        onClick={() => download(`${name.toLowerCase()}.yaml`, source)}
      >
        {t('share.download')}
      </Button>
      <Button onClick={onClose}>{t('done')}</Button>
    </footer>
  );
}
