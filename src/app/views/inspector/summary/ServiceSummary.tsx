import { PackageOpen } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import type { AppService } from '../../../../protocol/application.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { Mark } from '../../../base/kit/Mark.tsx';
import { openSubview } from '../../application/openSubview.ts';
import { ObjectLink } from './ObjectLink.tsx';
import { Chips, Part } from './Part.tsx';

const PODS_MAX = 8;

function Matches({ service: { endpoints, workloads } }: { service: AppService }) {
  const { t } = useTranslation('inspector');
  const ready = endpoints.filter((e) => e.ready).length;
  const wrong = ready === 0 && (workloads.length === 0 || endpoints.length > 0);
  return (
    <>
      <p className={wrong ? 'summary-wrong' : undefined}>
        {endpoints.length === 0
          ? t('summary.noMatch')
          : t('summary.matches', { count: endpoints.length, ready })}
      </p>
      <ul className="summary-list">
        {endpoints.slice(0, PODS_MAX).map(({ pod, ready: isReady }) => (
          <li key={pod}>
            <Mark name={isReady ? 'ready' : 'notready'} size={14} />
            <ObjectLink to={pod} />
            {!isReady && <span className="dim">{t('summary.notReady')}</span>}
          </li>
        ))}
        {endpoints.length > PODS_MAX && (
          <li className="dim">{t('more', { n: endpoints.length - PODS_MAX })}</li>
        )}
      </ul>
    </>
  );
}

/** A Service's selector with its matches, and its ports. */
export function ServiceSummary({ service }: { service: AppService }) {
  const { t } = useTranslation('inspector');
  const { selector, ports, elsewhere, outside } = service;
  return (
    <>
      <p>
        <Button
          icon={PackageOpen}
          data-id="action/service/open"
          onClick={() => openSubview('service', service.key)}
        >
          {t('openPod')}
        </Button>
      </p>
      <Part title={t('summary.selector')}>
        {selector.length > 0 ? <Chips words={selector} /> : <p>{t('summary.noSelector')}</p>}
        {selector.length > 0 && <Matches service={service} />}
        {elsewhere.length > 0 && <Chips words={elsewhere} />}
      </Part>
      {ports.length > 0 && (
        <Part title={t('summary.ports')}>
          <ul className="summary-list">
            {ports.map(({ port, targetPort, protocol, nodePort }) => (
              <li key={`${port} ${protocol}`}>
                <span className="dim">port</span> <b className="mono">{port}</b> →{' '}
                <span className="dim">targetPort</span> <b className="mono">{targetPort}</b>{' '}
                <span className="dim">
                  {protocol}
                  {nodePort > 0 && ` · nodePort ${nodePort}`}
                </span>
              </li>
            ))}
          </ul>
        </Part>
      )}
      {outside.length > 0 && (
        <Part title={t('summary.outside')}>
          <Chips words={outside} />
        </Part>
      )}
    </>
  );
}
