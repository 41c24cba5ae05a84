import { Dialog } from 'radix-ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import '../kit/dialog.css';
import type { DownloadQuestion } from '../stores/downloadStore.ts';
import './download.css';

/** A key that was typed ahead must not answer, so no button gets the focus. */
function focusDialog(e: Event): void {
  e.preventDefault();
  (e.target as HTMLElement).focus();
}

/** Asks whether a file may be downloaded. Escape refuses, and is not remembered. */
export function DownloadDialog({
  question: { host, path, cause, answer },
  onClose,
}: {
  question: DownloadQuestion;
  onClose: () => void;
}) {
  const { t } = useTranslation('download');
  const [focused] = useState(() => document.activeElement as HTMLElement | null);
  return (
    <Dialog.Root open onOpenChange={(open) => !open && onClose()}>
      <Dialog.Portal>
        <Dialog.Overlay className="dialog-overlay" />
        <Dialog.Content
          className="dialog download-question"
          onOpenAutoFocus={focusDialog}
          onCloseAutoFocus={() => focused?.focus()}
          onInteractOutside={(e) => e.preventDefault()}
        >
          <Dialog.Title>{t(`title.${cause}`)}</Dialog.Title>
          <dl>
            <dt>{t('host')}</dt>
            <dd>{host}</dd>
            <dt>{t('file')}</dt>
            <dd>{path.slice(1)}</dd>
          </dl>
          <Dialog.Description>
            {t('sent')} {t(`covers.${cause}`)}
          </Dialog.Description>
          <footer>
            {(['refuse', 'allow'] as const).map((choice) => (
              <button
                key={choice}
                type="button"
                className={choice === 'allow' ? 'primary' : 'btn'}
                data-id={`download/${choice}`}
                onClick={() => answer(choice === 'allow')}
              >
                {t(cause === 'user' ? `${choice}.all` : choice)}
              </button>
            ))}
          </footer>
        </Dialog.Content>
      </Dialog.Portal>
    </Dialog.Root>
  );
}
