import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Answers } from '../../../protocol/questions.ts';
import { duration } from '../../kit/clock.ts';
import { formatNumber } from '../../kit/formatNumber.ts';
import { useAsked } from '../../session/useAsked.ts';
import { useCluster } from '../../stores/clusterStore.ts';
import { useTime } from '../../stores/timeStore.ts';
import { podAt } from '../podAt.ts';

type Row = Answers['loads'][number];

const ENDPOINTS_MAX = 12;

/** Returns rows by Pod and mode. A mode's results remain for comparison after a switch. */
function useRows(): readonly Row[] {
  const second = useTime((s) => Math.floor(s.now / 1_000_000));
  const { value } = useAsked({ ask: 'loads' }, second);
  const [answer, keepAnswer] = useState<readonly Row[]>();
  const [seen, see] = useState<Readonly<Record<string, Row>>>({});
  if (value && value !== answer) {
    keepAnswer(value);
    const fresh = value.map((r) => [`${r.ip} ${r.mode}`, r] as const);
    see({ ...seen, ...Object.fromEntries(fresh) });
  }
  return Object.values(seen);
}

function percent(part: number, all: number): string {
  return `${Math.round((100 * part) / Math.max(1, all))} %`;
}

function Endpoints({ row }: { row: Row }) {
  const { t } = useTranslation('lab');
  const pods = useCluster((s) => s.pods);
  const nameOf = (ip: string): string => podAt(pods, ip) ?? (ip === '' ? t('load.nobody') : ip);
  const all = Object.entries(row.endpoints);
  const more = all.length - ENDPOINTS_MAX;
  const shown =
    more > 0 ? all.toSorted(([, a], [, b]) => b.failed - a.failed).slice(0, ENDPOINTS_MAX) : all;
  return (
    <ul className="shares">
      {shown.map(([ip, { ok, failed }]) => (
        <li key={ip} className={failed > ok ? 'bad' : ''}>
          <i style={{ width: `${(64 * (ok + failed)) / row.calls}px` }} />
          <span className="cut">{nameOf(ip)}</span> {percent(ok + failed, row.calls)}
          {failed > 0 && <b> {t('load.failedOf', { count: failed })}</b>}
        </li>
      ))}
      {more > 0 && <li className="dim">{t('andMore', { n: formatNumber(more) })}</li>}
    </ul>
  );
}

/** Renders the load generators' live results, one row per Pod and mode. */
export function LoadTable() {
  const { t } = useTranslation('lab');
  const pods = useCluster((s) => s.pods);
  const rows = useRows();
  if (rows.length === 0) return <p className="dim">{t('load.none')}</p>;
  const nameOf = (ip: string): string => podAt(pods, ip) ?? ip;
  return (
    <table className="lab-modes" data-id="table/load">
      <thead>
        <tr>
          {['mode', 'load.from', 'load.rate', 'p50', 'p90', 'p99', 'load.failed', 'endpoints'].map(
            (x) => (
              <th key={x} scope="col">
                {x.startsWith('p') ? x : t(x)}
              </th>
            ),
          )}
        </tr>
      </thead>
      <tbody>
        {rows.map((r) => (
          <tr key={`${r.ip} ${r.mode}`} data-id={`load/${r.mode}`}>
            <th scope="row">{r.mode}</th>
            <td>{nameOf(r.ip)}</td>
            <td>{r.rate.toFixed(1)}</td>
            {[r.p50, r.p90, r.p99].map((us, i) => (
              <td key={i}>{duration(us)}</td>
            ))}
            <td data-id="load/failed">{percent(r.calls - (r.outcomes['ok'] ?? 0), r.calls)}</td>
            <td>
              <Endpoints row={r} />
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
