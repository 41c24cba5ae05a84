import { ChevronRight } from 'lucide-react';
import { Fragment, useId } from 'react';
import { useTranslation } from 'react-i18next';
import { Segmented } from '../../../base/kit/choices.tsx';
import { Mark } from '../../../base/kit/Mark.tsx';
import type { RequestLeg } from '../../../base/stores/requestLegs.ts';
import { setLeg, useTrafficTab } from '../../../base/stores/trafficTab.ts';
import { REQUEST_LEGS } from '../../../base/stores/requestLegs.ts';
import { destinationOf, legState } from '../legs/legStates.ts';
import { choosePodNetwork } from './actions.ts';
import { crossesNodes } from './TrafficDriver.ts';
import { useTraffic } from './trafficStore.ts';
import { Controls } from '../../../base/draw/Controls.tsx';
import './legStrip.css';

function LegButton({ leg }: { leg: RequestLeg }) {
  const { t } = useTranslation('legs');
  const id = useId();
  const checked = useTrafficTab((s) => s.leg === leg);
  const state = useTraffic(({ whole }) => whole && legState(whole, leg));
  const isAbsent = state === 'skipped' || state === 'unreached';
  const destination = useTraffic(({ whole }) =>
    whole && !isAbsent ? destinationOf(whole, leg) : '',
  );
  const result = state && t(`state.${state}`);
  return (
    <label
      className={`leg-button flex-row holds-input ${checked ? 'on' : ''}`}
      data-id={`leg/${leg}`}
      data-state={state}
      title={destination}
    >
      <Controls>
        <input
          type="radio"
          className="covering-input"
          name="traffic-leg"
          aria-label={t(`leg.${leg}`)}
          aria-describedby={id}
          checked={checked}
          onChange={() => setLeg(leg)}
        />
      </Controls>
      <span id={id} hidden>
        {[destination, result].filter(Boolean).join(', ')}
      </span>
      {state === 'failed' && <Mark name="m-lost" size={16} />}
      <b>{t(`leg.${leg}`)}</b>
      {destination && <code className="cut">{destination}</code>}
      {isAbsent && <small>{result}</small>}
    </label>
  );
}

function PodNetworkChoice() {
  const { t } = useTranslation('legs');
  const current = useTraffic((s) => s.nextPodNetwork ?? s.parties?.podNetwork);
  const isUnused = useTraffic(({ whole }) => whole?.crossing !== undefined && !crossesNodes(whole));
  return (
    <div className="leg-between flex-row">
      <span>{t(isUnused ? 'between.unused' : 'between')}</span>
      <Controls instead={current && <b>{t(`between.${current}`)}</b>}>
        <Segmented
          label={t('between')}
          idPrefix="pod-network"
          values={['routes', 'vxlan'] as const}
          value={current}
          textOf={(backend) => t(`between.${backend}`)}
          onChoose={choosePodNetwork}
        />
      </Controls>
    </div>
  );
}

/** The row above the picture: the three legs of the request, and for Network the way between nodes. */
export function LegStrip({ hasLegs }: { hasLegs: boolean }) {
  const { t } = useTranslation('legs');
  const isNetwork = useTrafficTab((s) => s.leg === 'network');
  if (!hasLegs && !isNetwork) return null;
  return (
    <div className="leg-strip flex-row">
      {hasLegs && (
        <div className="leg-buttons flex-row" role="radiogroup" aria-label={t('legs')}>
          {REQUEST_LEGS.map((leg, i) => (
            <Fragment key={leg}>
              {i > 0 && <ChevronRight size={20} aria-hidden />}
              <LegButton leg={leg} />
            </Fragment>
          ))}
        </div>
      )}
      {isNetwork && <PodNetworkChoice />}
    </div>
  );
}
