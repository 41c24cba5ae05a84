import { useTranslation } from 'react-i18next';
import type { StatusCount } from '../../../../protocol/overview.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { podMark } from '../../../base/graph/podMark.ts';
import { formatNumber } from '../../../base/kit/formatNumber.ts';
import { Mark } from '../../../base/kit/Mark.tsx';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import { showLargeView } from '../../../base/stores/largeView.ts';
import { Experiments } from '../experiments/Experiments.tsx';
import './overview.css';

/** Formats a share without rounding a few Pods to none or to all. */
function percent(count: number, all: number): string {
  const share = (100 * count) / all;
  if (share < 0.1) return '<0.1';
  return (count < all ? Math.min(share, 99.9) : share).toFixed(1);
}

function StatusRow({ row, all }: { row: StatusCount; all: number }) {
  const { t } = useTranslation('overview');
  const { status, count } = row;
  const search = row.class === 'unknown' ? `${status} NotReady` : status;
  return (
    <tr>
      <th scope="row">
        <Button className="flex-row" look="row" onClick={() => showLargeView('pods', search)}>
          <Mark name={podMark(row)} />
          {status === 'Running' ? t(`totals.${row.class}`, { defaultValue: status }) : status}
        </Button>
      </th>
      <td>
        <b>{formatNumber(count)}</b>
      </td>
      <td className="dim">{percent(count, all)}%</td>
    </tr>
  );
}

function Totals() {
  const { t } = useTranslation('overview');
  const totals = useCluster((s) => s.totals);
  if (!totals) return <p className="dim">{t('loading')}</p>;
  const all = totals.pods.reduce((sum, s) => sum + s.count, 0);
  const [nodes, pods, services] = [totals.nodes, all, totals.services].map(formatNumber);
  return (
    <>
      <p className="dim">{t('totals.size', { nodes, pods, services })}</p>
      <table className="status-counts" aria-label={t('totals.pods')}>
        <tbody>
          {totals.pods.map((row) => (
            <StatusRow key={`${row.class} ${row.status}`} row={row} all={all} />
          ))}
        </tbody>
      </table>
    </>
  );
}

/** Renders the totals of a large cluster while nothing is selected. A status opens the list of its Pods. */
export function Overview() {
  const { t } = useTranslation('overview');
  return (
    <div className="inspector-pad">
      <h2 className="heading">{t('totals')}</h2>
      <Totals />
      <Experiments />
      <p className="prose">{t('totals.hint')}</p>
    </div>
  );
}
