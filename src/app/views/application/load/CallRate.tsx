import { type ReactNode, use } from 'react';
import { useTranslation } from 'react-i18next';
import { DiagramActivity } from '../diagram/Activity.ts';
import { nameInKey } from '../diagram/layout/keys.ts';
import { workloadOf } from '../request/workloadOf.ts';
import { roundRate } from './flows.ts';
import './load.css';

const NAMES_MAX = 2;

/** The rate at which Pods call a Service. Without a load from Pods it renders `children`. */
export function CallRate({ service, children }: { service: string; children: ReactNode }) {
  const { t } = useTranslation('appLoad');
  const { flows, namespaces } = use(DiagramActivity);
  const flow = flows.find((f) => f.via === service);
  const pods = flow?.callers.filter((c) => c.key.startsWith('Pod/')) ?? [];
  if (!flow || pods.length === 0) return children;
  const calls = flow.callers.reduce((n, c) => n - (pods.includes(c) ? 0 : c.calls), flow.calls);
  const rate = roundRate((flow.rate * calls) / flow.calls);
  const names = [...new Set(pods.map((c) => nameInKey(workloadOf(c.key, namespaces))))].sort();
  return (
    <p className="load-rate fine-print nowrap">
      <b>{t('calls', { rate })}</b>{' '}
      {names.length > NAMES_MAX
        ? t('fromMany', { n: names.length })
        : t('from', { names: names.join(', ') })}
    </p>
  );
}
