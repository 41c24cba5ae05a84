import { useCallback, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { formatNumber } from '../../../base/kit/formatNumber.ts';
import type { Growth } from './growthOptions.ts';
import { growthData, growthOptions, STOPS } from './growthOptions.ts';
import { micros } from './micros.ts';
import type { Ink } from './Plot.tsx';
import { Plot } from './Plot.tsx';
import { TableSwitch } from './TableSwitch.tsx';

function GrowthTable({ growth }: { growth: Growth }) {
  const { t } = useTranslation('lab');
  return (
    <table className="figures">
      <thead>
        <tr>
          <th scope="col">{t('services')}</th>
          {growth[STOPS[0]]?.map((m) => (
            <th key={m.mode} scope="col">
              {m.mode}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {STOPS.map((n) => (
          <tr key={n}>
            <th scope="row">{formatNumber(n)}</th>
            {growth[n]!.map((m) => (
              <td key={m.mode}>{micros(m.p50)}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** The median of each mode against the number of Services, with a line at the chosen number. */
export function GrowthChart({ growth, services }: { growth: Growth; services: number }) {
  const { t } = useTranslation('lab');
  const [table, setTable] = useState(false);
  const data = useMemo(() => growthData(growth), [growth]);
  const options = useCallback(
    (ink: Ink) => growthOptions(ink, growth, services),
    [growth, services],
  );
  return (
    <section aria-label={t('growth')} data-id="chart/growth">
      <h3>
        {t('growth')}
        <TableSwitch on={table} onChange={setTable} />
      </h3>
      {table ? (
        <GrowthTable growth={growth} />
      ) : (
        <Plot name={t('growth')} options={options} data={data} />
      )}
    </section>
  );
}
