import { useTranslation } from 'react-i18next';
import type { LoadCourse, LoadPeriod } from '../../../../protocol/load.ts';
import { duration } from '../../../base/kit/clock.ts';
import { formatNumber } from '../../../base/kit/formatNumber.ts';
import { shortName } from '../../../base/kit/shortName.ts';
import { LoadStatus } from '../../../panels/load/LoadResults.tsx';
import type { Programmed } from './programmed.ts';
import type { Standing } from './standing.ts';
import { computedKey } from '../../../base/kit/translate.ts';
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
function RulesInForce({ newest }: { newest: Programmed }) {
  const { t } = useTranslation('load');
  const { node, us } = newest.nodes.reduce((a, b) => (b.us > a.us ? b : a));
  return (
    <p className="load-in-force" title={t('inForceOf', { pod: newest.pod, node })}>
      {t('inForce')} <b>{duration(us)}</b>
    </p>
  );
}

/** The facts below the chart, which are about its last period. */
export interface FooterFacts {
  readonly course: LoadCourse;
  readonly standing: Standing | undefined;
  readonly newest: Programmed | undefined;
}

/** The lines below the chart. */
export function LoadFooter({ course, standing, newest }: FooterFacts) {
  const { t } = useTranslation('load');
  return (
    <>
      {standing && (
        <output className="load-left prose" data-id="scene/standing">
          <b>{t('left.standing', { ...standing })}</b>{' '}
          {t(computedKey(`load:left.${standing.mode}`))}
        </output>
      )}
      <div className="load-footer prose flex-wrap">
        <LoadStatus load={course.load} />
        <Shares period={course.periods.at(-1)!} />
        {newest && <RulesInForce newest={newest} />}
      </div>
    </>
  );
}
