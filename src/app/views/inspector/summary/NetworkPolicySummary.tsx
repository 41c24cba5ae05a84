import { useTranslation } from 'react-i18next';
import type { AppGate } from '../../../../protocol/application.ts';
import type { PolicySummary } from '../../../../protocol/kindSummary.ts';
import { ObjectLink } from './ObjectLink.tsx';
import { Chips, Part } from './Part.tsx';

function Rules({ title, rules }: { title: string; rules: AppGate['rules'] | undefined }) {
  const { t } = useTranslation('inspector');
  return (
    <Part title={title}>
      {!rules?.length && <p>{t(rules ? 'summary.denied' : 'summary.unlimited')}</p>}
      <ul className="summary-list">
        {[...(rules ?? []).entries()].map(([i, { peers, ports }]) => (
          <li key={i}>
            {peers.length === 0 ? (
              t('summary.anyone')
            ) : (
              <Chips words={peers.map((p) => (p.text === '*' ? t('summary.allPods') : p.text))} />
            )}{' '}
            <span className="dim">
              {ports.length === 0
                ? t('summary.anyPort')
                : t('summary.onPorts', { ports: ports.join(', ') })}
            </span>
          </li>
        ))}
      </ul>
    </Part>
  );
}

/** The Pods that a NetworkPolicy selects, and what it allows in each direction. */
export function NetworkPolicySummary({ selector, workloads, ingress, egress }: PolicySummary) {
  const { t } = useTranslation('inspector');
  return (
    <>
      <Part title={t('summary.selects')}>
        {selector === '' ? <p>{t('summary.allPods')}</p> : <Chips words={[selector]} />}
        {workloads.length === 0 && <p className="dim">{t('summary.noMatch')}</p>}
        <ul className="related flex-column">
          {workloads.map((key) => (
            <li key={key}>
              <ObjectLink to={key} kind />
            </li>
          ))}
        </ul>
      </Part>
      <Rules title={t('summary.enter')} rules={ingress} />
      <Rules title={t('summary.leave')} rules={egress} />
    </>
  );
}
