import { useTranslation } from 'react-i18next';
import { noteText } from '../../../../protocol/noteText.ts';
import type { TimeNote } from '../../../../protocol/timeNotes.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { Controls } from '../../../base/draw/Controls.tsx';

interface Props {
  readonly notes: readonly TimeNote[];
  /** The numbers of the notes to list; by default all. */
  readonly only?: readonly number[];
  /** A note whose lead is a whole sentence has only that. */
  readonly isBrief?: boolean;
  /** Shows a note's field in the editor. */
  readonly onNote?: ((note: TimeNote) => void) | undefined;
}

/** Numbered notes as text, for the table and for those that have no room in the picture. */
export function NoteList({ notes, only, isBrief, onNote }: Props) {
  const { t, i18n } = useTranslation('overTime');
  const listed = [...notes.entries()].filter(([i]) => only?.includes(i + 1) ?? true);
  if (listed.length === 0) return null;
  return (
    <ol className="over-time-notes spaced prose" aria-label={t('notes')}>
      {listed.map(([i, note]) => {
        const { lead, detail, field, source } = noteText(note, i18n.language);
        const code = field && <code>{field}</code>;
        return (
          <li key={i} value={i + 1}>
            <span className="over-time-number">{i + 1}</span>
            {isBrief && lead.endsWith('.') ? (
              <b>{lead}</b>
            ) : (
              <p>
                <b>{lead}</b> {detail}{' '}
                {onNote && note.field?.path ? (
                  <Controls instead={code}>
                    <Button look="link" title={t('showField')} onClick={() => onNote(note)}>
                      {code}
                    </Button>
                  </Controls>
                ) : (
                  code
                )}{' '}
                {source}
              </p>
            )}
          </li>
        );
      })}
    </ol>
  );
}
