import { useTranslation } from 'react-i18next';
import { PROXY_MODES } from '../../../../engine/api/ProxyMode.ts';
import type { LoadCourse } from '../../../../protocol/load.ts';
import { RowTable } from '../../../base/draw/RowTable.tsx';
import { duration } from '../../../base/kit/clock.ts';
import { failedPercent, lastByMode } from './readings.ts';
import '../figureTable.css';

const time = (us: number | undefined): string => (us ? duration(us) : '–');

/** The response times of each mode's last period. */
export function LoadTable({ periods }: Pick<LoadCourse, 'periods'>) {
  const { t } = useTranslation('load');
  const last = lastByMode(periods);
  const rows = PROXY_MODES.flatMap((mode) => last[mode] ?? []).map((period) => {
    const { mode, times, syncUs } = period;
    return [mode, time(times?.p50), time(times?.p99), `${failedPercent(period)}%`, time(syncUs)];
  });
  const columns = [t('column.mode'), 'p50', 'p99', t('failed'), t('column.sync')];
  return <RowTable caption={t('name')} columns={columns} rows={rows} />;
}
