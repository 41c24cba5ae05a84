import { useTranslation } from 'react-i18next';
import type { AppGauge } from '../../../../protocol/application.ts';
import type { ShelfSummary, WorkloadSummary } from '../../../../protocol/kindSummary.ts';
import { late } from '../../../base/kit/late.tsx';
import { useAsked } from '../../../base/session/useAsked.ts';
import { readNow } from '../../../base/stores/timeStore.ts';
import { useCalm } from '../../../base/stores/useCalm.ts';
import { ImageName } from '../../application/image/ImageName.tsx';
import { EntranceSummary } from './EntranceSummary.tsx';
import { NetworkPolicySummary } from './NetworkPolicySummary.tsx';
import { ObjectLink } from './ObjectLink.tsx';
import { Chips, Part } from './Part.tsx';
import { ServiceSummary } from './ServiceSummary.tsx';
import './summary.css';

const GatewaySummary = late(async () => (await import('./GatewaySummary.tsx')).GatewaySummary);

function Shelf({ keys, users }: ShelfSummary) {
  const { t } = useTranslation('inspector');
  return (
    <>
      {keys && (
        <Part title={t('summary.keys')}>
          {keys.length > 0 ? <Chips words={keys} /> : <p className="dim">{t('summary.noKeys')}</p>}
        </Part>
      )}
      <Part title={t('summary.users')}>
        {users.length === 0 && <p className="dim">{t('summary.unused')}</p>}
        <ul className="summary-list">
          {users.map(({ workload, how, path }) => (
            <li key={`${workload} ${how}`}>
              <ObjectLink to={workload} kind />{' '}
              <span className="dim">
                {t(how === 'env' ? 'summary.asEnv' : path ? 'summary.at' : 'summary.unmounted', {
                  path,
                })}
              </span>
            </li>
          ))}
        </ul>
      </Part>
    </>
  );
}

function Workload({ containers, versions, id }: WorkloadSummary & { id: string }) {
  const { t } = useTranslation('inspector');
  return (
    <>
      <Part title={t('summary.image')}>
        <ul className="summary-list">
          {containers.map(({ name, image }) => (
            <li key={name}>
              <b className="mono">
                <ImageName of={id} container={name} image={image} />
              </b>{' '}
              {containers.length > 1 && (
                <span translate="no" className="dim">
                  {name}
                </span>
              )}
            </li>
          ))}
        </ul>
      </Part>
      {versions.length > 0 && (
        <Part title={t('summary.rollout')}>
          <ul className="summary-list">
            {versions.map(({ version, updated, pods, ready }) => (
              <li key={version}>
                <span className={updated ? 'version-chip new mono' : 'version-chip mono'}>
                  {version}
                </span>{' '}
                {t(updated ? 'summary.new' : 'summary.old', { pods, ready })}
              </li>
            ))}
          </ul>
        </Part>
      )}
    </>
  );
}

function Autoscaler({ gauge, target }: { gauge: AppGauge; target: string }) {
  const { t } = useTranslation('inspector');
  const { min, max, metric, current } = gauge;
  return (
    <Part title={t('summary.scales')}>
      <p>
        <ObjectLink to={target} kind /> · {t('summary.range', { min, max })}
      </p>
      <p>
        {t(current === '' ? 'summary.noReading' : 'summary.reading', {
          metric,
          current,
          target: gauge.target,
        })}
      </p>
    </Part>
  );
}

/** What matters most of an object of its kind. `of` is its key. */
export function LeadingSummary({ of }: { of: string }) {
  const { value } = useAsked({ ask: 'kindSummary', key: of }, useCalm(readNow));
  switch (value?.of) {
    case 'service':
      return <ServiceSummary {...value} />;
    case 'entrance':
      return <EntranceSummary {...value} />;
    case 'gatewayApi':
      return <GatewaySummary summary={value} />;
    case 'policy':
      return <NetworkPolicySummary {...value} />;
    case 'shelf':
      return <Shelf {...value} />;
    case 'workload':
      return <Workload {...value} id={of} />;
    case 'autoscaler':
      return <Autoscaler {...value} />;
    case undefined:
      return null;
  }
}
