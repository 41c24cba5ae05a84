import { useMemo } from 'react';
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
import { playedActions } from '../Recording.ts';
import { recordedFiles, sharedRecording } from './sharedRecording.ts';
import { ShareFooter } from './ShareFooter.tsx';
import { useSharedNotes } from './useSharedNotes.tsx';

interface Props {
  readonly recording: Recording;
  readonly onClose: () => void;
}

/** Offers the recorded lecture as a link and as a file. */
export function ShareRecording({ recording, onClose }: Props) {
  const { t } = useTranslation(['recording', 'strip']);
  const isIncomplete = usePendingSlides((count) => count > 0);
  const { files, history } = useMemo(() => recordedFiles(recording), [recording]);
  const choosing = useChoice(files, history);
  const { choice } = choosing;
  const shared = useMemo(() => sharedRecording(recording, choice), [recording, choice]);
  const remaining = useMemo(() => (shared ? recordedFiles(shared).files : []), [shared]);
  const { source, notesChoice } = useSharedNotes(
    useMemo(() => (shared ? lectureSource(shared) : ''), [shared]),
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
      <SharedContents
        {...choosing}
        of="lecture"
        remains={(one) => remaining.some((file) => file.name === one)}
      />
      {notesChoice}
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
