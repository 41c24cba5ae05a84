import { useCallback, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { formatNumber } from '../../../base/kit/formatNumber.ts';
import { micros } from './micros.ts';
import type { Ink } from './Plot.tsx';
import { Plot } from './Plot.tsx';
import type { Latency } from './latencies.ts';
import { spreadData, spreadOptions } from './spreadOptions.ts';
import { TableSwitch } from './TableSwitch.tsx';

function SpreadTable({ modes }: { modes: readonly Latency[] }) {
  const { t } = useTranslation('lab');
  return (
    <table className="figures">
      <thead>
        <tr>
          {['mode', 'p50', 'p90', 'p99', 'restsOn', 'held'].map((x) => (
            <th key={x} scope="col">
              {x.startsWith('p') ? `${x} µs` : t(x)}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {modes.map((m) => (
          <tr key={m.mode}>
            <th scope="row">{m.mode}</th>
            {[m.p50, m.p90, m.p99].map((us, i) => (
              <td key={i}>{micros(us)}</td>
            ))}
            <td>{t(`race:basis.${m.basis}`)}</td>
            <td>{m.figures.map((f) => `p${f.share * 100} ${micros(f.us)}`).join(' · ') || '–'}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** Renders each mode's distribution of response times, as curves or as a table. */
export function SpreadChart({ modes, services }: { modes: readonly Latency[]; services: number }) {
  const { t } = useTranslation('lab');
  const [table, setTable] = useState(false);
  const data = useMemo(() => spreadData(modes), [modes]);
  const options = useCallback((ink: Ink) => spreadOptions(ink, modes), [modes]);
  const title = t('spread', { n: formatNumber(services) });
  return (
    <section aria-label={title} data-id="chart/spread">
      <h3>
        {title}
        <span className="key">
          <svg width="11" height="11" viewBox="0 0 11 11" aria-hidden="true">
            <path d="M5.5 1L10 5.5 5.5 10 1 5.5z" className="diamond" />
          </svg>
          {t('keyFigure')}
          <svg width="18" height="4" aria-hidden="true">
            <path d="M0 2H18" className="dashes" />
          </svg>
          {t('keyAssumed')}
        </span>
        <TableSwitch on={table} onChange={setTable} />
      </h3>
      {table ? <SpreadTable modes={modes} /> : <Plot name={title} options={options} data={data} />}
    </section>
  );
}
