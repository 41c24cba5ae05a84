import { Download } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { withTexts } from '../../base/i18n/withTexts.ts';
import { Button, CloseButton } from '../../base/kit/Button.tsx';
import { CopyButton } from '../../base/kit/CopyButton.tsx';
import { Dialog } from '../../base/kit/Dialog.tsx';
import { download } from '../../base/kit/download.ts';
import { late } from '../../base/kit/late.tsx';
import { pageAddress } from '../../panels/share/makeShare.ts';
import { isPrivate } from './lectureLink.ts';
import type { OpenLecture } from './lecturePlayer.ts';

const Contents = late(
  withTexts(['fileChoice'], async () => (await import('./LectureContents.tsx')).LectureContents),
);

/** Shares the open slide as a link, or its lecture as a file. */
export function SlideLinkDialog({ open, onClose }: { open: OpenLecture; onClose: () => void }) {
  const { t } = useTranslation('lecture');
  const { entry, isTooLarge } = open;
  const { search, hash } = window.location;
  const about = isPrivate(entry) ? 'share.contains' : 'share.opens';
  return (
    <Dialog
      title={t('share.title')}
      about={t(isTooLarge ? 'share.tooLarge' : about)}
      onClose={onClose}
    >
      {isPrivate(entry) && <Contents lecture={entry.lecture} />}
      <footer>
        <Button
          look={isTooLarge ? 'primary' : 'outlined'}
          icon={Download}
          onClick={() => download(`${entry.lecture.id}.yaml`, entry.source)}
        >
          {t('share.save')}
        </Button>
        {!isTooLarge && (
          <CopyButton text={pageAddress() + search + hash} className="btn primary">
            {(copied) => t(copied ? 'share.copied' : 'share.copy')}
          </CopyButton>
        )}
      </footer>
      <CloseButton className="dialog-corner" onClick={onClose} />
    </Dialog>
  );
}
