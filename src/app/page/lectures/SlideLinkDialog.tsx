import { Download } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { withTexts } from '../../base/i18n/withTexts.ts';
import { Button, CloseButton } from '../../base/kit/Button.tsx';
import { CopyButton } from '../../base/kit/CopyButton.tsx';
import { Dialog } from '../../base/kit/Dialog.tsx';
import { download } from '../../base/kit/download.ts';
import { fetchClicked } from '../../base/kit/fetchLate.ts';
import { late } from '../../base/kit/late.tsx';
import { pageAddress } from '../../panels/share/makeShare.ts';
import { builtInLectureSource } from './builtInLecture.ts';
import type { NamedLecture } from './NamedLecture.ts';
import { isOfCourse } from './NamedLecture.ts';
import { isPrivate } from './lectureLink.ts';
import { useOpenLecture } from './lecturePlayer.ts';

const Contents = late(
  withTexts(['fileChoice'], async () => (await import('./LectureContents.tsx')).LectureContents),
);

async function save({ name, lecture, source }: NamedLecture): Promise<void> {
  const text = source ?? (await fetchClicked(() => builtInLectureSource(name)));
  if (text !== undefined) download(`${lecture.id}.yaml`, text);
}

/** Shares the open slide as a link, or its lecture as a file. */
export function SlideLinkDialog({ onClose }: { onClose: () => void }) {
  const { t } = useTranslation('lecture');
  const open = useOpenLecture();
  if (!open) return null;
  const { entry, isTooLarge } = open;
  const { search, hash } = window.location;
  const opens = isOfCourse(entry) ? 'share.needsCourse' : 'share.opens';
  const about = isPrivate(entry) ? 'share.contains' : opens;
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
          onClick={() => void save(entry)}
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
