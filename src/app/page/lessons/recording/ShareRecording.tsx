import { Check, Download, Link } from 'lucide-react';
import { useEffect, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../../base/kit/Button.tsx';
import { CopyButton } from '../../../base/kit/CopyButton.tsx';
import { Dialog } from '../../../base/kit/Dialog.tsx';
import { download } from '../../../base/kit/download.ts';
import { pageAddress } from '../../../panels/share/makeShare.ts';
import { hasSecret } from '../../../panels/share/secrets.ts';
import { lectureFragment } from '../lecture/lectureLink.ts';
import { lectureSource } from './lectureSource.ts';
import type { Recording } from './Recording.ts';

interface Props {
  readonly recording: Recording;
  readonly onClose: () => void;
}

/** Offers the recorded lecture as a link and as a file. */
export function ShareRecording({ recording, onClose }: Props) {
  const { t } = useTranslation('recording');
  const source = useMemo(() => lectureSource(recording), [recording]);
  const [link, setLink] = useState<string | undefined>('');
  useEffect(() => {
    void lectureFragment(source).then((fragment) => setLink(fragment && pageAddress() + fragment));
  }, [source]);
  const isLong = link === undefined;
  const writesSecret = recording.chapters.some(({ actions, slides }) =>
    actions.some((action) => action.writesSecret && action.at <= slides.at(-1)!.at),
  );
  const name = recording.title.match(/[\p{L}\p{N}]+/gu)?.join('-') ?? recording.id;
  return (
    <Dialog
      className="recorded-share fields"
      title={t('share.title')}
      about={t('share.about')}
      onClose={onClose}
    >
      {!isLong && (
        <input
          readOnly
          aria-label={t('share.link')}
          data-id="recording/link"
          value={link}
          onFocus={(e) => e.target.select()}
        />
      )}
      {isLong && <p className="warning-note">{t('share.long')}</p>}
      {(writesSecret || hasSecret(source)) && <p className="warning-note">{t('share.secret')}</p>}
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
          onClick={() => download(`${name.toLowerCase()}.yaml`, source)}
        >
          {t('share.download')}
        </Button>
        <Button onClick={onClose}>{t('done')}</Button>
      </footer>
    </Dialog>
  );
}
