import { Send } from 'lucide-react';
import { useEffect, useEffectEvent, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { PROXY_MODES, type ProxyMode } from '../../../../engine/api/ProxyMode.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { formatNumber } from '../../../base/kit/formatNumber.ts';
import { MODE_LOOKS } from '../../../base/kit/modeLooks.ts';
import { can } from '../../../base/stores/permissions.ts';
import { setTrafficTab } from '../../../base/stores/trafficTab.ts';
import { ServiceSlider } from '../services/ServiceSlider.tsx';
import { useServices } from '../services/useServices.ts';
import { useCaption } from '../useCaption.ts';
import type { Faults } from './faults.ts';
import { RaceDetails } from './RaceDetails.tsx';
import { RaceRow } from './RaceRow.tsx';
import { useBackEnd } from '../../../base/stores/raceStore.ts';
import { ResultTable } from './ResultTable.tsx';
import { axisEnd, runners } from './runners.ts';
import { useRaceClock } from './useRaceClock.ts';
import { useVerdict } from './useVerdict.ts';
import { useShownChoice } from '../../../base/screen/shownChoices.ts';
import './race.css';
import './raceRow.css';

const ROWS = {
  '--modes': PROXY_MODES.length,
  '--mode-rows': PROXY_MODES.map((mode) => `${MODE_LOOKS[mode].raceHeight}fr`).join(' '),
};

const TO_LOAD = { text: 'race:next', act: () => setTrafficTab('load') } as const;

interface Props {
  /** The view Traffic shows it, with the verdict as its caption and with the sources. */
  readonly inView?: boolean;
  readonly faults?: Faults | undefined;
  /** An experiment shows only the rows, with its cluster's mode marked. */
  readonly run?: { readonly mode: ProxyMode | undefined; readonly onEnd: (() => void) | undefined };
}

/** Runs one request in each mode of kube-proxy on one clock, for any number of Services. */
export function Race({ inView = false, faults, run }: Props) {
  const { t } = useTranslation('race');
  const root = useRef<HTMLDivElement>(null);
  const [details, setDetails] = useState(false);
  useShownChoice('figures', details);
  const { services, own } = useServices();
  const backEnd = useBackEnd();
  const all = runners(services, backEnd);
  const axisUs = axisEnd(backEnd);
  const ownUs = runners(own, backEnd).find((r) => r.mode === 'iptables')!.total;
  const times = all.map((r) => (faults?.byMode[r.mode] ? 0 : r.total));
  const lastUs = Math.min(axisUs, Math.max(...times));
  const { running, start, finish } = useRaceClock(root, lastUs);
  const end = useEffectEvent(() => run?.onEnd?.());
  useEffect(() => {
    if (!running) end();
  }, [running]);
  const verdict = useVerdict(all, services, running, faults);
  const leadsOn = inView && !running && !faults && can('switchViews');
  useCaption('race', inView ? verdict : undefined, start, leadsOn ? TO_LOAD : undefined);
  return (
    <div
      ref={root}
      className={run ? 'race run-race' : 'surface race fills'}
      data-id="race"
      data-failing={faults?.service}
    >
      <div className="race-board" style={{ ...ROWS, '--own': ownUs / axisUs }}>
        {!run && (
          <div className="race-drive">
            <ServiceSlider onMove={finish} />
            <Button look="primary" size="large" icon={Send} data-id="button/race" onClick={start}>
              {t('go')}
            </Button>
          </div>
        )}
        {all.map((runner) => (
          <RaceRow
            key={runner.mode}
            grown={!run && services > own}
            isChosen={runner.mode === run?.mode}
            {...{ runner, axisUs, faults }}
          />
        ))}
        {!run && (
          <div className="race-scale" aria-hidden="true">
            <p className="race-axis">
              <span>0</span>
              <b>{t('own', { count: own, shown: formatNumber(own), us: ownUs.toFixed(0) })}</b>
              <span>{axisUs} µs</span>
            </p>
            <small>{t('quantity')}</small>
          </div>
        )}
        <ResultTable all={all} faults={faults} />
      </div>
      {inView && (
        <details onToggle={(e) => setDetails(e.currentTarget.open)}>
          <summary className="heading">{t('details')}</summary>
          {details && <RaceDetails services={services} />}
        </details>
      )}
    </div>
  );
}
