import { useTranslation } from 'react-i18next';
import type { LoadCourse, LoadPeriod } from '../../../../protocol/load.ts';
import type { Target } from '../../../../protocol/parties.ts';
import { duration } from '../../../base/kit/clock.ts';
import { formatNumber } from '../../../base/kit/formatNumber.ts';
import { shortName } from '../../../base/kit/shortName.ts';
import { useAsked } from '../../../base/session/useAsked.ts';
import { useSampleTick } from '../../../base/stores/useSampleTick.ts';
import { LoadStatus } from '../../../panels/load/LoadResults.tsx';
import { OpenConnections } from './BreakMenu.tsx';
import { programmed, PROGRAMMING } from './programmed.ts';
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

/** How long it took from the newest Pod's readiness until the rules of every node led to it. */
function RulesInForce() {
  const { t } = useTranslation('load');
  const { value } = useAsked(PROGRAMMING, useSampleTick());
  const newest = programmed(value ?? []);
  if (!newest) return null;
  const { node, us } = newest.nodes.reduce((a, b) => (b.us > a.us ? b : a));
  return (
    <p className="load-in-force" title={t('inForceOf', { pod: newest.pod, node })}>
      {t('inForce')} <b>{duration(us)}</b>
    </p>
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
