import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { create } from 'zustand';
import { duration } from '../../../base/kit/clock.ts';
import { formatNumber } from '../../../base/kit/formatNumber.ts';
import { useAsked } from '../../../base/session/useAsked.ts';
import { readCluster, useCluster } from '../../../base/stores/clusterStore.ts';
import { useTime } from '../../../base/stores/timeStore.ts';
import type { KeptRow } from './keptRows.ts';
import { withReading } from './keptRows.ts';

const RESULTS_MAX = 12;
const PERCENTILES = ['p50', 'p90', 'p99'] as const;
const COLUMNS = ['mode', 'load.from', 'load.rate', 'load.place'];

/** The rows read so far. They outlast a change of tab, but not a jump of the clock. */
const useKeptRows = create(() => ({ epoch: 0, rows: [] as readonly KeptRow[] }));

function useRows(): readonly KeptRow[] {
  const second = useTime((s) => Math.floor(s.now / 1_000_000));
  const current = useCluster((s) => s.epoch);
  const { value } = useAsked({ ask: 'loads' }, `${current} ${second}`);
  useEffect(() => {
    if (!value) return;
    const { epoch, pods } = readCluster();
    const names = new Map([...pods.values()].map((p) => [p.ip, p.name]));
    names.delete('');
    useKeptRows.setState((kept) => ({
      epoch,
      rows: withReading(kept.epoch === epoch ? kept.rows : [], value, (ip) => names.get(ip)),
    }));
  }, [value]);
  const { epoch, rows } = useKeptRows();
  return epoch === current ? rows : [];
}

function percent(part: number, all: number): string {
  return `${Math.round((100 * part) / Math.max(1, all))} %`;
}

function Results({ row }: { row: KeptRow }) {
  const { t } = useTranslation('lab');
  const more = row.results.length - RESULTS_MAX;
  // Failures are listed last, and are never cut off.
  const shown = row.results.slice(-RESULTS_MAX);
  return (
    <ul className="shares">
      {shown.map(({ by, failure, calls }) => {
        const answered = failure === '' || failure.startsWith('HTTP');
        return (
          <li key={`${failure} ${by}`} className={failure === '' ? '' : 'bad'}>
            <i style={{ width: `${(64 * calls) / row.calls}px` }} />
            <span className="cut">
              {row.names[by] || t(answered ? 'load.host' : 'load.nobody')}
            </span>
            <span className="nowrap">{percent(calls, row.calls)}</span>
            {failure !== '' && <b>{t(`failure.${failure}`, { defaultValue: failure })}</b>}
          </li>
        );
      })}
      {more > 0 && <li className="dim">{t('andMore', { n: formatNumber(more) })}</li>}
    </ul>
  );
}

function Row({ row }: { row: KeptRow }) {
  const { t } = useTranslation('lab');
  const lines = (text: (times: KeptRow['times'][number]) => string) =>
    row.times.length === 0 ? '–' : row.times.map((x) => <p key={String(x.sameNode)}>{text(x)}</p>);
  return (
    <tr data-id={`load/${row.mode}`}>
      <th scope="row">{row.mode}</th>
      <td>{row.from}</td>
      <td>{row.rate.toFixed(1)}</td>
      <td>{lines((x) => t(x.sameNode ? 'load.sameNode' : 'load.otherNode'))}</td>
      {PERCENTILES.map((p) => (
        <td key={p}>{lines((x) => duration(x[p]))}</td>
      ))}
      <td data-id="load/failed">{percent(row.failed, row.calls)}</td>
      <td>
        <Results row={row} />
      </td>
    </tr>
  );
}

/** Renders the load generators' live results, one row per Pod and mode. */
export function LoadTable() {
  const { t } = useTranslation('lab');
  const rows = useRows();
  if (rows.length === 0) return <p className="dim">{t('load.none')}</p>;
  return (
    <table className="figures" data-id="table/load">
      <thead>
        <tr>
          {[...COLUMNS.map((x) => t(x)), ...PERCENTILES, t('load.failed'), t('endpoints')].map(
            (x) => (
              <th key={x} scope="col">
                {x}
              </th>
            ),
          )}
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <Row key={`${row.from} ${row.mode}`} row={row} />
        ))}
      </tbody>
    </table>
  );
}
