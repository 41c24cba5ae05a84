import { useTranslation } from 'react-i18next';
import type { Answers } from '../../../../protocol/questions.ts';
import { duration } from '../../../base/kit/clock.ts';
import { Verbatim } from '../../../base/kit/Verbatim.tsx';

type Table = NonNullable<Answers['connections']>;

/** Returns the rows that contain a text. */
function withText(rows: Table['rows'], search: string): Table['rows'] {
  const wanted = search.trim().toLowerCase();
  if (wanted === '') return rows;
  return rows.filter((r) => Object.values(r).join(' ').toLowerCase().includes(wanted));
}

/** The connections that a node's kernel tracks, as a table and as its tool prints them. */
export function Connections({ table, search }: { table: Table; search: string }) {
  const { t, i18n } = useTranslation('kernel');
  const { count, max, dropped, rows, text } = table;
  const shown = withText(rows, search);
  const number = (n: number): string => n.toLocaleString(i18n.language);
  return (
    <>
      <p>
        <b>{t('filled', { count, max: number(max) })}</b>{' '}
        {dropped > 0 && <b className="bad">{t('dropped', { count: dropped })}</b>}{' '}
        <span className="dim">{t('about')}</span>
      </p>
      {rows.length === 0 && <p className="dim">{t('noConnections')}</p>}
      {rows.length > 0 && shown.length === 0 && <p className="dim">{t('noneFound')}</p>}
      {shown.length > 0 && (
        <table className="ruled connections">
          <thead>
            <tr>
              <th scope="col">{t('protocol')}</th>
              <th scope="col">{t('state')}</th>
              <th scope="col">{t('service')}</th>
              <th scope="col">{t('asked')}</th>
              <th scope="col">{t('answered')}</th>
              <th scope="col">{t('left')}</th>
            </tr>
          </thead>
          <tbody>
            {shown.map((r) => (
              <tr key={`${r.protocol} ${r.original}`}>
                <td>{r.protocol}</td>
                <td>{r.state}</td>
                <td>{r.service}</td>
                <td className="mono">{r.original.replace('>', '→')}</td>
                <td className="mono">{r.reply.replace('>', '→')}</td>
                <td className="num">{duration(r.seconds * 1e6)}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
      {text !== '' && (
        <details>
          <summary>{t('asText')}</summary>
          <Verbatim>{text}</Verbatim>
        </details>
      )}
    </>
  );
}
