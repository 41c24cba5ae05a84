import { useTranslation } from 'react-i18next';
import { Button } from '../../../base/kit/Button.tsx';
import { formatNumber } from '../../../base/kit/formatNumber.ts';
import { RichText } from '../../../base/kit/RichText.tsx';
import type { ClusterView } from '../../../base/stores/ClusterView.ts';
import { useCluster } from '../../../base/stores/clusterStore.ts';
import { isSystem } from '../../../base/stores/isSystem.ts';
import { SERVICES_MAX, setServices } from '../../../base/stores/trafficTab.ts';
import { nextCount } from './serviceCount.ts';
import { useServices } from './useServices.ts';
import './serviceSlider.css';

const STOPS = [10_000, 20_000, SERVICES_MAX];

/** The share of the slider that the label of its start needs. */
const START_ROOM = 0.3;

function hasOnlyBuiltIn({ large, objects }: ClusterView): boolean {
  if (large) return false;
  return Object.values(objects).every(
    ({ kind, namespace, name }) =>
      kind !== 'Service' || isSystem(namespace) || name === 'kubernetes',
  );
}

/** Renders a number of Services and the slider that sets it. It starts at the cluster's own. */
export function ServiceSlider({ onMove }: { onMove?: () => void }) {
  const { t } = useTranslation('trafficView');
  const { services: value, own } = useServices();
  const here = useCluster(hasOnlyBuiltIn) ? 'services.builtIn' : 'services.here';
  const set = (count: number): void => {
    onMove?.();
    setServices(count === own ? undefined : count);
  };
  const params = { count: value, shown: formatNumber(value) };
  const at = (n: number): number => (n - own) / Math.max(1, SERVICES_MAX - own);
  return (
    <>
      <p className="service-count prose" aria-hidden="true">
        <span>
          <RichText text={t('services.count', params)} />
        </span>
        <small>{t(value === own ? here : 'services.whatIf')}</small>
      </p>
      <div className="service-slider">
        <input
          type="range"
          aria-label={t('services')}
          aria-valuetext={t(value === own ? 'services.own' : 'services.plain', params)}
          data-id="slider/services"
          min={own}
          max={SERVICES_MAX}
          value={value}
          onChange={(e) => set(nextCount(value, e.currentTarget.valueAsNumber, own))}
        />
        <div>
          {[own, ...STOPS.filter((n) => at(n) > START_ROOM)].map((n) => (
            <Button
              key={n}
              look="plain"
              className={n === value ? 'on' : undefined}
              tabIndex={-1}
              style={{ left: `${100 * at(n)}%` }}
              onClick={() => set(n)}
            >
              {n === own ? t('services.start') : formatNumber(n)}
            </Button>
          ))}
        </div>
      </div>
    </>
  );
}
