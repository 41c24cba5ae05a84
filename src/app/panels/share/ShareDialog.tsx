import { Check, Copy, Download, FolderOpen, X } from 'lucide-react';
import { Dialog, Tabs } from 'radix-ui';
import { useTranslation } from 'react-i18next';
import { clockParts } from '../../base/kit/clock.ts';
import { CopyButton } from '../../base/kit/CopyButton.tsx';
import { download } from '../../base/kit/download.ts';
import { returnFocus } from '../../base/kit/followFocus.ts';
import { useCloseOnBack } from '../../base/kit/useCloseOnBack.ts';
import { ShareError } from '../../base/link/shareCode.ts';
import { readContent } from '../editor/opening/fileContents.ts';
import { openIncoming } from '../editor/opening/incoming.ts';
import { LinkForm } from './LinkForm.tsx';
import { LoopbackNote } from './LoopbackNote.tsx';
import type { Moment, Share } from './makeShare.ts';
import { LINK_MAX } from '../../base/link/linkLimit.ts';
import { LongLinkNote } from './LongLinkNote.tsx';
import { hasConvertedVariables } from './privateFiles.ts';
import { writesSecret } from './secrets.ts';
import { SharedContents } from './SharedContents.tsx';
import { useSharing } from './useSharing.ts';
import '../../base/kit/dialog.css';
import './share.css';

const ICON = { size: 16, strokeWidth: 1.75, 'aria-hidden': true, className: 'ic' } as const;

function Address({ share }: { share: Share }) {
  const { t } = useTranslation('share');
  if (share.address.length > LINK_MAX) {
    return <p className="share-note">{t('tooLong', { length: share.address.length })}</p>;
  }
  return (
    <>
      {' '}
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
      <LongLinkNote link={share.address} />
    </>
  );
}

function Preparing() {
  const { t } = useTranslation('share');
  return <output className="share-note">{t('preparing')}</output>;
}

function OpenFile({ onClose }: { onClose: () => void }) {
  const { t } = useTranslation('share');
  const open = (files: FileList | null): void => {
    if (!files?.length) return;
    void openIncoming([...files]);
    onClose();
  };
  return (
    <label className="btn">
      <FolderOpen {...ICON} />
      {t('open')}
      <input
        type="file"
        className="sr"
        data-id="button/open-run"
        onChange={(e) => open(e.currentTarget.files)}
      />
    </label>
  );
}

function About({ until, commands }: Moment) {
  const { t } = useTranslation('share');
  const [seconds, fraction] = clockParts(until.at);
  const moment = `${seconds}${fraction.slice(0, 4)}`;
  return <p>{t('about', { moment, count: commands.length })}</p>;
}

function Failure({ error }: { error: unknown }) {
  const { t } = useTranslation('share');
  const why = error instanceof Error ? error.message : String(error);
  return <p role="alert">{t(error instanceof ShareError ? 'tooLarge' : 'failed', { why })}</p>;
}

const TABS = ['moment', 'link', 'embed'] as const;

/** Shares this moment as a link or a file, or builds a written link or a block. */
export function ShareDialog({
  tab = 'moment',
  onClose,
}: {
  tab?: (typeof TABS)[number];
  onClose: () => void;
}) {
  const { t } = useTranslation('share');
  const { moment, choosing, share, error } = useSharing();
  const { files, excluded, history } = choosing.choice;
  const privateNames = new Set(files.flatMap(({ name, isPrivate }) => (isPrivate ? name : [])));
  const included = history === 'included' ? moment : undefined;
  const contents = (
    <>
      <SharedContents
        {...choosing}
        of="cluster"
        remains={(name) => readContent(name) !== undefined}
      />
      {hasConvertedVariables(privateNames, excluded) && (
        <p className="share-warning">{t('secrets.converted')}</p>
      )}
      {included && writesSecret(included.commands) && (
        <p className="share-warning">{t('secrets')}</p>
      )}
      {error !== undefined && <Failure error={error} />}
    </>
  );
  useCloseOnBack(onClose);
  return (
    <Dialog.Root open onOpenChange={(o) => !o && onClose()}>
      <Dialog.Portal>
        <Dialog.Overlay className="dialog-overlay" />
        <Dialog.Content
          onCloseAutoFocus={returnFocus}
          className="dialog share"
          aria-describedby={undefined}
        >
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
              {history === 'omitted' ? <p>{t('about.files')}</p> : moment && <About {...moment} />}
              {contents}
              {history !== 'undecided' && (
                <div className="share-address">
                  {share ? <Address share={share} /> : error === undefined && <Preparing />}
                </div>
              )}
              {included && (
                <p className="share-note">
                  {t('hash')} <code>{included.hash}</code>
                </p>
              )}
              <div className="share-row">
                <button
                  type="button"
                  className="btn"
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
                <LinkForm
                  isBlock={id === 'embed'}
                  code={share?.code}
                  hasHistory={history === 'included'}
                  contents={contents}
                />
              </Tabs.Content>
            ))}
          </Tabs.Root>
          <LoopbackNote />
          <Dialog.Close className="btn bare share-close" aria-label={t('close')}>
            <X {...ICON} />
          </Dialog.Close>
        </Dialog.Content>
      </Dialog.Portal>
    </Dialog.Root>
  );
}
