import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { TimeRecording } from '../../../../protocol/overTime.ts';
import type { TimeNote } from '../../../../protocol/timeNotes.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { Table } from '../../../base/kit/Table.tsx';
import { offsetText } from './picture/words.ts';
import { tableRows } from './tableRows.ts';
import { Controls } from '../../../base/draw/Controls.tsx';

const PAGE_ROWS = 200;
const COLUMNS = ['time', 'pod', 'event', 'cause'] as const;

interface Props {
  readonly recording: TimeRecording;
  readonly notes: readonly TimeNote[];
  /** For one of two runs: its name, and the number of its first note. */
  readonly run?: string | undefined;
  readonly firstNumber?: number;
}

/** The picture's events and their causes as a table. */
export function TimeTable({ recording, notes, run, firstNumber }: Props) {
  const { t, i18n } = useTranslation('overTime');
  const rows = useMemo(
    () => tableRows(recording, notes, i18n.language, firstNumber),
    [recording, notes, i18n.language, firstNumber],
  );
  const [shown, setShown] = useState(PAGE_ROWS);
  return (
    <div className="over-time-table">
      <Table
        aria-label={run ? `${run}: ${t('events')}` : t('events')}
        columns={COLUMNS.map((column) => t(`column.${column}`))}
      >
        {[...rows.slice(0, shown).entries()].map(([i, { at, name, event, cause }]) => (
          <tr key={i} data-explained={cause !== '' || undefined}>
            <td>{offsetText(at - recording.zero)}</td>
            <td>{name}</td>
            <td>{event}</td>
            <td>{cause}</td>
          </tr>
        ))}
      </Table>
      {rows.length > shown && (
        <Controls>
          <Button onClick={() => setShown(shown + PAGE_ROWS)}>{t('more')}</Button>
        </Controls>
      )}
    </div>
  );
}
