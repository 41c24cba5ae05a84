import { useTranslation } from 'react-i18next';
import { formatNumber } from '../../../base/kit/formatNumber.ts';
import { RichText } from '../../../base/kit/RichText.tsx';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import { useRace } from './raceStore.ts';
import { nextCount, SERVICES_MAX } from './serviceCount.ts';
import { countBuiltIn, useServices } from './useServices.ts';
import './serviceSlider.css';

const STOPS = [10_000, 20_000, SERVICES_MAX];

/** The share of the slider that the label of its start needs. */
const START_ROOM = 0.3;

/** Renders a number of Services and the slider that sets it. It starts at the cluster's own. */
export function ServiceSlider({ onMove }: { onMove?: () => void }) {
  const { t } = useTranslation('race');
  const { services: value, own } = useServices();
  const isBuiltIn = useCluster(countBuiltIn) === value;
  const move = (input: number): void => {
    const count = nextCount(value, input, own);
    onMove?.();
    useRace.setState({ services: count === own ? undefined : count });
  };
  const params = { count: value, shown: formatNumber(value) };
  const at = (n: number): number => (n - own) / Math.max(1, SERVICES_MAX - own);
  return (
    <>
      <p className="service-count" aria-hidden="true">
        <RichText text={t('count', params)} />
        {isBuiltIn && <small> {t('builtIn')}</small>}
      </p>
      <div className="service-slider">
        <input
          type="range"
          aria-label={t('services')}
          aria-valuetext={t(value === own ? 'count.own' : 'count.plain', params)}
          data-id="slider/services"
          min={own}
          max={SERVICES_MAX}
          value={value}
          onChange={(e) => move(e.currentTarget.valueAsNumber)}
        />
        <div aria-hidden="true">
          {[own, ...STOPS.filter((n) => at(n) > START_ROOM)].map((n) => (
            <span key={n} className={n === value ? 'on' : ''} style={{ left: `${100 * at(n)}%` }}>
              {n === own ? t('thisCluster') : formatNumber(n)}
            </span>
          ))}
        </div>
      </div>
    </>
  );
}
