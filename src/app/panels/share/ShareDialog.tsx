import { Check, Copy, Download, FolderOpen, X } from 'lucide-react';
import { Dialog, Tabs } from 'radix-ui';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { fromBytes } from '../../../engine/shell/text/bytes.ts';
import { decodeBytes } from '../../../engine/shell/text/decodeBytes.ts';
import { clockParts } from '../../base/kit/clock.ts';
import { CopyButton } from '../../base/kit/CopyButton.tsx';
import { download } from '../../base/kit/download.ts';
import { codeIn } from '../../base/link/shareAddress.ts';
import { LinkForm } from './LinkForm.tsx';
import type { Share } from './makeShare.ts';
import { LINK_MAX, makeShare, pageAddress } from './makeShare.ts';
import { openShared } from './openShared.ts';
import '../../base/kit/dialog.css';
import './share.css';

/** Maximum bytes read of a file; a larger one cannot be a shared run. */
const FILE_MAX = 20_000_000;

const ICON = { size: 16, strokeWidth: 1.75, 'aria-hidden': true, className: 'ic' } as const;

function Address({ share }: { share: Share }) {
  const { t } = useTranslation('share');
  if (share.address.length > LINK_MAX) {
    return <p className="share-note">{t('tooLong', { length: share.address.length })}</p>;
  }
  return (
    <div className="share-row">
      <input
        readOnly
        aria-label={t('link')}
        value={share.address}
        onFocus={(e) => e.currentTarget.select()}
      />
      <CopyButton text={share.address} className="primary" dataId="button/copy">
        {(copied) => (
          <>
            {copied ? <Check {...ICON} /> : <Copy {...ICON} />}
            <span aria-live="polite">{copied ? t('copied') : t('copy')}</span>
          </>
        )}
      </CopyButton>
    </div>
  );
}

function OpenFile({ onClose }: { onClose: () => void }) {
  const { t } = useTranslation('share');
  const open = async (file: File | undefined): Promise<void> => {
    if (!file) return;
    const bytes = new Uint8Array(await file.slice(0, FILE_MAX).arrayBuffer());
    const decoded = decodeBytes(bytes);
    // A code is ASCII, so it is also found in a mail that was saved in another encoding.
    const opened = await openShared(codeIn('text' in decoded ? decoded.text : fromBytes(bytes)));
    if (opened) onClose();
  };
  return (
    <label className="btn">
      <FolderOpen {...ICON} />
      {t('open')}
      <input
        type="file"
        className="sr"
        accept=".kubarium"
        data-id="button/open-run"
        onChange={(e) => void open(e.currentTarget.files?.[0])}
      />
    </label>
  );
}

function Body({ share }: { share: Share }) {
  const { t } = useTranslation('share');
  const [seconds, fraction] = clockParts(share.at);
  const moment = `${seconds}${fraction.slice(0, 4)}`;
  return (
    <>
      <p>{t('about', { moment, count: share.commands })}</p>
      <Address share={share} />
      <p className="share-note">
        {t('hash')} <code>{share.hash}</code>
      </p>
    </>
  );
}

const TABS = ['moment', 'link', 'embed'] as const;
const LOOPBACK = /^https?:\/\/(localhost|127\.[\d.]+|\[::1\])[:/]/;

/** Shares this moment as a link or a file, or builds a written link or a block. */
export function ShareDialog({
  tab = 'moment',
  onClose,
}: {
  tab?: (typeof TABS)[number];
  onClose: () => void;
}) {
  const { t } = useTranslation('share');
  const [share, setShare] = useState<Share>();
  const [failed, setFailed] = useState('');
  useEffect(() => {
    makeShare().then(setShare, (e: unknown) => setFailed(e instanceof Error ? e.message : ''));
  }, []);
  return (
    <Dialog.Root open onOpenChange={(o) => !o && onClose()}>
      <Dialog.Portal>
        <Dialog.Overlay className="dialog-overlay" />
        <Dialog.Content className="dialog share" aria-describedby={undefined}>
          <Dialog.Title>{t('title')}</Dialog.Title>
          <Tabs.Root className="share-column" defaultValue={tab}>
            <Tabs.List className="tabs">
              {TABS.map((id) => (
                <Tabs.Trigger key={id} value={id} data-id={`tab/share-${id}`}>
                  {t(`tab.${id}`)}
                </Tabs.Trigger>
              ))}
            </Tabs.List>
            <Tabs.Content className="share-column" value="moment">
              {failed !== '' && <p role="alert">{t('failed', { why: failed })}</p>}
              {share && <Body share={share} />}
              <div className="share-row">
                <button
                  type="button"
                  data-id="button/save-run"
                  disabled={!share}
                  onClick={() => share && download('run.kubarium', share.code)}
                >
                  <Download {...ICON} />
                  {t('save')}
                </button>
                <OpenFile onClose={onClose} />
              </div>
            </Tabs.Content>
            {['link', 'embed'].map((id) => (
              <Tabs.Content key={id} className="share-column" value={id}>
                <LinkForm isBlock={id === 'embed'} code={share?.code} />
              </Tabs.Content>
            ))}
          </Tabs.Root>
          {LOOPBACK.test(pageAddress()) && <p className="share-note">{t('loopback')}</p>}
          <Dialog.Close className="btn bare share-close" aria-label={t('close')}>
            <X {...ICON} />
          </Dialog.Close>
        </Dialog.Content>
      </Dialog.Portal>
    </Dialog.Root>
  );
}
