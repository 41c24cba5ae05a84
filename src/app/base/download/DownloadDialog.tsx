import { useTranslation } from 'react-i18next';
import type { DownloadQuestion } from '../stores/downloadStore.ts';
import { Button } from '../kit/Button.tsx';
import { Dialog } from '../kit/Dialog.tsx';
import { Facts } from '../kit/Facts.tsx';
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
  return (
    <Dialog
      className="download-question"
      title={t(`title.${cause}`)}
      onClose={onClose}
      aria-describedby="download-about"
      onOpenAutoFocus={focusDialog}
      onInteractOutside={(e) => e.preventDefault()}
    >
      <Facts
        facts={[
          [t('host'), host, 'mono'],
          [t('file'), path.slice(1), 'mono'],
        ]}
      />
      <p id="download-about" className="prose">
        {t('sent')} {t(`covers.${cause}`)}
      </p>
      <footer>
        {(['refuse', 'allow'] as const).map((choice) => (
          <Button
            key={choice}
            look={choice === 'allow' ? 'primary' : 'outlined'}
            data-id={`download/${choice}`}
            onClick={() => answer(choice === 'allow')}
          >
            {t(cause === 'user' ? `${choice}.all` : choice)}
          </Button>
        ))}
      </footer>
    </Dialog>
  );
}
