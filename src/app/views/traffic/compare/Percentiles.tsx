import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { BACK_ENDS, OTHER_NODE_US } from '../../../../engine/network/latency/responseTime.ts';
import { duration } from '../../../base/kit/clock.ts';
import { LabBar } from '../LabBar.tsx';
import { BackEndChoice } from '../race/BackEndChoice.tsx';
import { useRace } from '../race/raceStore.ts';
import { ServiceSlider } from '../services/ServiceSlider.tsx';
import { useServices } from '../services/useServices.ts';
import { GrowthChart } from './GrowthChart.tsx';
import { STOPS } from './growthOptions.ts';
import { latencies } from './latencies.ts';
import { LatencySources } from './sourceTables.tsx';
import { SpreadChart } from './SpreadChart.tsx';

/** The percentiles of the race's times, and the constants that they are computed from. */
export function Percentiles() {
  const { t } = useTranslation('lab');
  const { services } = useServices();
  const backEnd = useRace((s) => s.backEnd);
  const modes = useMemo(() => latencies(services, backEnd), [services, backEnd]);
  const growth = useMemo(
    () => Object.fromEntries(STOPS.map((n) => [n, latencies(n, backEnd)])),
    [backEnd],
  );
  return (
    <>
      <LabBar>
        <ServiceSlider />
        <BackEndChoice />
      </LabBar>
      <div className="lab-charts">
        <SpreadChart modes={modes} services={services} />
        <GrowthChart growth={growth} services={services} />
      </div>
      <p className="dim">{t('percentiles.about', { wire: duration(OTHER_NODE_US) })}</p>
      <LatencySources model={BACK_ENDS[backEnd]} />
    </>
  );
}
