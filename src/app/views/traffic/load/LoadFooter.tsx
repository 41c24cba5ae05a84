import { useTranslation } from 'react-i18next';
import type { LoadCourse, LoadPeriod } from '../../../../protocol/load.ts';
import type { Target } from '../../../../protocol/parties.ts';
import { formatNumber } from '../../../base/kit/formatNumber.ts';
import { shortName } from '../../../base/kit/shortName.ts';
import { LoadStatus } from '../../../panels/load/LoadResults.tsx';
import { OpenConnections } from './BreakMenu.tsx';
import { RulesInForce } from './RulesInForce.tsx';
import './loadTab.css';

/** Number of Pods whose share is listed. */
const SHARES_MAX = 5;

function Shares({ period: { answered, calls } }: { period: LoadPeriod }) {
  const { t } = useTranslation('load');
  const more = answered.length - SHARES_MAX;
  if (answered.length === 0) return null;
  return (
    <>
      {t('answeredBy')}
      <ul className="prose flex-wrap" aria-label={t('answeredBy')}>
        {answered.slice(0, SHARES_MAX).map(([pod, n]) => (
          <li key={pod} title={pod}>
            {shortName(pod, 14)} <b>{Math.round((100 * n) / calls)}%</b>
          </li>
        ))}
        {more > 0 && <li>{t('andMore', { n: formatNumber(more) })}</li>}
      </ul>
    </>
  );
}

/** The lines below the chart, which are about its last period. */
export function LoadFooter({ target, course }: { target: Target; course: LoadCourse }) {
  return (
    <>
      <OpenConnections service={target} node={course.node} />
      <div className="load-footer prose flex-wrap">
        <LoadStatus load={course.load} />
        <Shares period={course.periods.at(-1)!} />
        <RulesInForce />
      </div>
    </>
  );
}
