import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../../base/kit/Button.tsx';
import { NoteBar } from '../../base/kit/NoteBar.tsx';
import { useLink } from '../../base/link/linkStore.ts';
import { useContextOf } from '../../base/stores/contextStore.ts';
import { useHistoryVersion } from '../../base/stores/terminalHistory.ts';
import { closeVisitNote, useVisit } from '../../base/stores/visitStore.ts';
import { useWork } from '../../base/stores/workStore.ts';
import { goBackTo, startAfresh } from './leave.ts';
import { savedAt } from './savedAt.ts';

/** Closes the note once the user goes on: it was read, or is not needed. A link's own steps leave it. */
function useCloseByWork(open: boolean): void {
  useEffect(() => {
    if (!open) return undefined;
    const stops = [
      useWork.subscribe((work, before) => work.at > before.at && closeVisitNote()),
      useHistoryVersion.subscribe(() => !useLink.getState().running && closeVisitNote()),
      // In a lesson, the "Start afresh" button would look like it restarts the lesson.
      useContextOf.subscribe(({ profile }, before) => {
        if (profile !== before.profile && useVisit.getState().restored > 0) closeVisitNote();
      }),
    ];
    return () => {
      for (const stop of stops) stop();
    };
  }, [open]);
}

/** Renders a note that the last visit's clusters were restored, or are kept beside a new one. */
export function KeepNote() {
  const { t, i18n } = useTranslation('keep');
  const { restored, other, closed } = useVisit();
  useCloseByWork(!closed);
  if (closed) return null;
  const kept = restored > 0 ? undefined : other;
  const at = savedAt(kept?.at ?? restored, i18n.language);
  const sentence = kept ? (kept.touched ? 'other' : 'watched') : 'restored';
  const action = kept ? 'back' : 'afresh';
  return (
    <NoteBar name="keep" text={t(sentence, { at })} onClose={closeVisitNote}>
      <Button
        look="link"
        data-id={`button/${action}`}
        onClick={() => void (kept ? goBackTo(kept.id) : startAfresh())}
      >
        {t(action)}
      </Button>
    </NoteBar>
  );
}
