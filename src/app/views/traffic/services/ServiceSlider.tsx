import { useTranslation } from 'react-i18next';
import { Button } from '../../../base/kit/Button.tsx';
import { formatNumber } from '../../../base/kit/formatNumber.ts';
import { RichText } from '../../../base/kit/RichText.tsx';
import { SERVICES_MAX } from '../../../../protocol/servicesMax.ts';
import { nextCount } from './serviceCount.ts';
import type { ServiceCount } from '../path/assumed.ts';
import './serviceSlider.css';

const STOPS = [10_000, 20_000, SERVICES_MAX];

/** The share of the slider that the label of its start needs. */
const START_ROOM = 0.3;

interface TextProps {
  readonly count: ServiceCount;
  /** The cluster's own Services are all built in. */
  readonly isBuiltIn: boolean;
}

/** Says how many Services are assumed. */
export function ServiceCountText({ count: { services, own }, isBuiltIn }: TextProps) {
  const { t } = useTranslation('trafficView');
  const here = isBuiltIn ? 'services.builtIn' : 'services.here';
  return (
    <p className="service-count prose" aria-hidden="true">
      <span>
        <RichText text={t('services.count', { count: services, shown: formatNumber(services) })} />
      </span>
      <small>{t(services === own ? here : 'services.whatIf')}</small>
    </p>
  );
}

interface Props {
  readonly count: ServiceCount;
  readonly onChoose: (services: number) => void;
}

/** Sets the number of Services, from the cluster's own upward. It works on a slide too. */
export function ServiceSlider({ count: { services: value, own }, onChoose }: Props) {
  const { t } = useTranslation('trafficView');
  const params = { count: value, shown: formatNumber(value) };
  const at = (n: number): number => (n - own) / Math.max(1, SERVICES_MAX - own);
  return (
    <div className="service-slider" data-no-picture>
      <input
        type="range"
        aria-label={t('services')}
        aria-valuetext={t(value === own ? 'services.own' : 'services.plain', params)}
        data-id="slider/services"
        min={own}
        max={SERVICES_MAX}
        value={value}
        onChange={(e) => onChoose(nextCount(value, e.currentTarget.valueAsNumber, own))}
      />
      <div>
        {[own, ...STOPS.filter((n) => at(n) > START_ROOM)].map((n) => (
          <Button
            key={n}
            look="plain"
            className={n === value ? 'on' : undefined}
            tabIndex={-1}
            style={{ left: `${100 * at(n)}%` }}
            onClick={() => onChoose(n)}
          >
            {n === own ? t('services.start') : formatNumber(n)}
          </Button>
        ))}
      </div>
    </div>
  );
}
