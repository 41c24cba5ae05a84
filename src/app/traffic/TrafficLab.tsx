import type { ComponentType } from 'react';
import { useTranslation } from 'react-i18next';
import { MapSwitch } from '../kit/MapSwitch.tsx';
import { useRowsOf } from '../stores/wanted.ts';
import type { LabFrame } from './compare/Compare.tsx';
import { Compare } from './compare/Compare.tsx';
import { useLab } from './labStore.ts';
import type { LabView } from './labStore.ts';
import { LiveRequests } from './LiveRequests.tsx';
import { LoadView } from './load/LoadView.tsx';
import './compare/compare.css';
import '../kit/fields.css';
import './traffic.css';

const VIEWS: Readonly<Record<LabView, ComponentType<LabFrame>>> = {
  compare: Compare,
  live: LiveRequests,
  load: LoadView,
};

/** One request through four modes of kube-proxy, and real requests through the one in force. */
export function TrafficLab() {
  const { t } = useTranslation('lab');
  const { view, whole } = useLab();
  useRowsOf('Service/default/*');
  const Inside = VIEWS[view];
  const head = (
    <div className="seg" role="radiogroup" aria-label={t('view')}>
      {(['compare', 'live', 'load'] as const).map((v) => (
        <label key={v} className={v === view ? 'on' : ''} data-id={`lab/${v}`}>
          <input
            type="radio"
            name="lab"
            checked={v === view}
            onChange={() => useLab.setState({ view: v })}
          />
          {t(`view.${v}`)}
        </label>
      ))}
    </div>
  );
  const tail = <MapSwitch whole={whole} onChange={(w) => useLab.setState({ whole: w })} />;
  return (
    <div className={`lab ${whole ? 'whole' : ''}`}>
      <Inside head={head} tail={tail} />
    </div>
  );
}
