import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Dialog } from '../../../base/kit/Dialog.tsx';
import { LongLinkNote } from '../../../panels/share/LongLinkNote.tsx';
import { LoopbackNote } from '../../../panels/share/LoopbackNote.tsx';
import { pageAddress } from '../../../panels/share/makeShare.ts';
import { hasSecret } from '../../../panels/share/secrets.ts';
import { SharedContents } from '../../../panels/share/SharedContents.tsx';
import { useChoice } from '../../../panels/share/useChoice.ts';
import { usePacked } from '../../../panels/share/usePacked.ts';
import { lectureFragment } from '../../lectures/lectureLink.ts';
import { usePendingSlides } from '../addSlide.ts';
import { lectureSource } from '../lectureSource.ts';
import type { Recording } from '../Recording.ts';
import { playedActions, withoutNotes } from '../Recording.ts';
import { recordedFiles, sharedRecording } from './sharedRecording.ts';
import { ShareFooter } from './ShareFooter.tsx';

interface Props {
  readonly recording: Recording;
  readonly onClose: () => void;
}

/** Offers the recorded lecture as a link and as a file. */
export function ShareRecording({ recording, onClose }: Props) {
  const { t } = useTranslation(['recording', 'strip']);
  const isIncomplete = usePendingSlides((count) => count > 0);
  const [includesNotes, setIncludesNotes] = useState(true);
  const { files, history } = useMemo(() => recordedFiles(recording), [recording]);
  const choosing = useChoice(files, history);
  const { choice } = choosing;
  const shared = useMemo(() => sharedRecording(recording, choice), [recording, choice]);
  const remaining = useMemo(() => (shared ? recordedFiles(shared).files : []), [shared]);
  const source = useMemo(
    () => (shared ? lectureSource(includesNotes ? shared : withoutNotes(shared)) : ''),
    [shared, includesNotes],
  );
  const fragment = usePacked(isIncomplete ? '' : source, lectureFragment);
  const link = fragment && pageAddress() + fragment;
  const isLong = link === undefined;
  const writesSecret = shared?.runs.some((run) =>
    playedActions(shared, run).some((action) => action.writesSecret),
  );
  return (
    <Dialog
      className="recorded-share fields"
      title={t('share.title')}
      about={t('share.about')}
      onClose={onClose}
    >
      {recording.slides.some(({ notes }) => notes.trim()) && (
        <label className="flex-row">
          <input
            type="checkbox"
            checked={includesNotes}
            onChange={(e) => setIncludesNotes(e.target.checked)}
          />
          {t('share.notes')}
        </label>
      )}
      <SharedContents
        {...choosing}
        of="lecture"
        remains={(one) => remaining.some((file) => file.name === one)}
      />
      {shared && !isLong && (
        <input
          readOnly
          aria-label={t('share.link')}
          data-id="recording/link"
          value={link}
          placeholder={isIncomplete ? t('strip:capturing') : undefined}
          onFocus={(e) => e.target.select()}
        />
      )}
      {isLong ? <p className="warning-note">{t('share.long')}</p> : <LongLinkNote link={link} />}
      {shared && !isLong && <LoopbackNote />}
      {(writesSecret === true || hasSecret(source)) && (
        <p className="warning-note">{t('share.secret')}</p>
      )}
      <ShareFooter
        link={link}
        source={isIncomplete ? '' : source}
        title={recording.title}
        id={recording.id}
        onClose={onClose}
      />
    </Dialog>
  );
}
