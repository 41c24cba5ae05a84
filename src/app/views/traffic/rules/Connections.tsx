import { useTranslation } from 'react-i18next';
import type { Answers } from '../../../../protocol/questions.ts';
import { Table } from '../../../base/kit/Table.tsx';
import { duration } from '../../../base/kit/clock.ts';
import { Verbatim } from '../../../base/kit/Verbatim.tsx';
import { Controls } from '../../../base/draw/Controls.tsx';

const COLUMNS = ['protocol', 'state', 'service', 'asked', 'answered', 'left'] as const;

type ConnectionTable = NonNullable<Answers['connections']>;

/** Returns the rows that contain a text. */
function withText(rows: ConnectionTable['rows'], search: string): ConnectionTable['rows'] {
  const wanted = search.trim().toLowerCase();
  if (wanted === '') return rows;
  return rows.filter((r) => Object.values(r).join(' ').toLowerCase().includes(wanted));
}

interface Props {
  readonly table: ConnectionTable;
  readonly search: string;
  readonly mode: string | undefined;
}

/** The connections that a node's kernel tracks, as a table and as its tool prints them. */
export function Connections({ table, search, mode }: Props) {
  const { t, i18n } = useTranslation('kernel');
  const { count, max, dropped, rows, text } = table;
  const shown = withText(rows, search);
  const number = (n: number): string => n.toLocaleString(i18n.language);
  return (
    <>
      <p>
        <b>{t('filled', { count, max: number(max) })}</b>{' '}
        {dropped > 0 && <b className="bad error-text">{t('dropped', { count: dropped })}</b>}{' '}
        <span className="dim">{t(mode === 'ebpf' ? 'about.ebpf' : 'about')}</span>
      </p>
      {rows.length === 0 && <p className="dim">{t('noConnections')}</p>}
      {rows.length > 0 && shown.length === 0 && <p className="dim">{t('noneFound')}</p>}
      {shown.length > 0 && (
        <Table className="connections" columns={COLUMNS.map((id) => t(id))}>
          {shown.map((r) => (
            <tr key={`${r.protocol} ${r.original}`}>
              <td>{r.protocol}</td>
              <td>{r.state}</td>
              <td>{r.service}</td>
              <td className="mono">{r.original.replace('>', '→')}</td>
              <td className="mono">{r.reply.replace('>', '→')}</td>
              <td className="num nowrap">{duration(r.seconds * 1e6)}</td>
            </tr>
          ))}
        </Table>
      )}
      {text !== '' && (
        <Controls>
          <details>
            <summary>{t('asText')}</summary>
            <Verbatim className="code-block">{text}</Verbatim>
          </details>
        </Controls>
      )}
    </>
  );
}
