import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../base/kit/Button.tsx';
import { NoteBar } from '../../base/kit/NoteBar.tsx';
import { useLink } from '../../base/link/linkStore.ts';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { useContextOf } from '../../base/stores/contextStore.ts';
import { useEditor } from '../../base/stores/editorStore.ts';
import { LECTURE_PROFILE } from '../../base/stores/lectureStore.ts';
import { LESSON_PROFILE } from '../../base/stores/lessonStore.ts';
import { useHistoryVersion } from '../../base/stores/terminalHistory.ts';
import { useView } from '../../base/stores/viewStore.ts';
import { closeVisitNote, useVisit } from '../../base/stores/visitStore.ts';
import { useWork } from '../../base/stores/workStore.ts';
import { goBackTo, startAfresh } from './leave.ts';
import { summaryOf } from './OpenVisit.ts';
import { savedAt } from './savedAt.ts';

/** Closes the note once the user goes on: it was read, or is not needed. A link's own steps leave it. */
function useCloseByWork(open: boolean): void {
  useEffect(() => {
    if (!open) return undefined;
    const stops = [
      useWork.subscribe((work, before) => work.at > before.at && closeVisitNote()),
      useHistoryVersion.subscribe(() => !useLink.getState().running && closeVisitNote()),
      useView.subscribe((view, before) => view.viewClicks > before.viewClicks && closeVisitNote()),
      // In a lesson, the "New cluster" button would look like it restarts the lesson.
      useContextOf.subscribe(({ profile }, before) => {
        if (profile !== before.profile && useVisit.getState().restored > 0) closeVisitNote();
      }),
    ];
    return () => {
      for (const stop of stops) stop();
    };
  }, [open]);
}

/** Names the work that was restored, and offers the work before it. */
function RestoredNote() {
  const { t, i18n } = useTranslation('keep');
  const { restored, saved, isCatchingUp } = useVisit();
  const name = useWork(
    (work) => work.name || (work.at > 0 ? summaryOf(work, useEditor.getState()) : ''),
  );
  const isInPast = useCluster(({ past }) => past?.inPast === true);
  const isOwn = useContextOf(
    ({ profile }) => profile !== LESSON_PROFILE && profile !== LECTURE_PROFILE,
  );
  // The name and the buttons are those of the user's own cluster, so a lesson only explains the wait.
  if (!isOwn) {
    const text = t('catchingUp', { subject: t('subject.unnamed') });
    return (
      isInPast &&
      isCatchingUp && <NoteBar name="keep" text={text} floats onClose={closeVisitNote} />
    );
  }
  const previous = saved?.find(({ isFromLesson }) => !isFromLesson);
  const subject = name === '' ? t('subject.unnamed') : t('subject.named', { name });
  const at = savedAt(restored, i18n.language);
  return (
    <NoteBar
      name="keep"
      text={t(isInPast ? (isCatchingUp ? 'catchingUp' : 'inPast') : 'restored', { subject, at })}
      floats
      onlyInforms={!(isInPast && isCatchingUp)}
      onClose={closeVisitNote}
    >
      {previous && (
        <>
          <Button
            look="link"
            data-id="button/previous-work"
            onClick={() => void goBackTo(previous.id)}
          >
            {previous.name === '' ? t('previous') : t('previousNamed', { name: previous.name })}
          </Button>
          {' · '}
        </>
      )}
      <Button look="link" data-id="button/afresh" onClick={() => void startAfresh()}>
        {t('afresh')}
      </Button>
    </NoteBar>
  );
}

/** Renders a note that the last visit's clusters were restored, or are kept beside a new one. */
export function KeepNote() {
  const { t, i18n } = useTranslation('keep');
  const { restored, other, closed } = useVisit();
  useCloseByWork(!closed);
  if (closed) return null;
  if (restored > 0 || !other) return <RestoredNote />;
  const sentence = other.touched ? (other.deletedAt ? 'deleted' : 'other') : 'watched';
  return (
    <NoteBar
      name="keep"
      text={t(sentence, { at: savedAt(other.at, i18n.language) })}
      onlyInforms
      onClose={closeVisitNote}
    >
      <Button look="link" data-id="button/back" onClick={() => void goBackTo(other.id)}>
        {t(sentence === 'deleted' ? 'item.restore' : 'back')}
      </Button>
    </NoteBar>
  );
}
