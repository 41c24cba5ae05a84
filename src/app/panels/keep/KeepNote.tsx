import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { closeVisitNote, useVisit } from '../../base/stores/visitStore.ts';
import { goBackTo, startAfresh } from './leave.ts';
import './keep.css';

/** The time of day; with the date when it was not today. */
function when(ms: number, lang: string): string {
  const at = new Date(ms);
  const today = at.toDateString() === new Date().toDateString();
  const date = today ? {} : ({ month: 'long', day: 'numeric' } as const);
  return at.toLocaleString(lang, { hour: 'numeric', minute: '2-digit', ...date });
}

const commands = (): number =>
  useCluster.getState().past?.branches.reduce((n, b) => n + b.commands, 0) ?? 0;

/** Closes the note once the visitor gives the cluster a command: it was read, or is not needed. */
function useCloseByCommand(open: boolean): void {
  useEffect(() => {
    if (!open) return undefined;
    let before = commands();
    return useCluster.subscribe((c, old) => {
      if (c.past === old.past) return;
      if (old.past && commands() > before) closeVisitNote();
      before = commands();
    });
  }, [open]);
}

/** Renders a note that the last visit's clusters were restored, or are kept beside a new one. */
export function KeepNote() {
  const { t, i18n } = useTranslation('keep');
  const { restored, other, closed } = useVisit();
  useCloseByCommand(!closed);
  if (closed) return null;
  return (
    <output className="keep-note" data-id="note/keep">
      {restored > 0 ? (
        <>
          {t('restored', { at: when(restored, i18n.language) })}
          <button type="button" data-id="button/afresh" onClick={() => void startAfresh()}>
            {t('afresh')}
          </button>
        </>
      ) : (
        other && (
          <>
            {t('other', { at: when(other.at, i18n.language) })}
            <button type="button" data-id="button/back" onClick={() => void goBackTo(other.id)}>
              {t('back')}
            </button>
          </>
        )
      )}
      <button
        type="button"
        className="btn bare"
        aria-label={t('close')}
        title={t('close')}
        onClick={closeVisitNote}
      >
        ×
      </button>
    </output>
  );
}
