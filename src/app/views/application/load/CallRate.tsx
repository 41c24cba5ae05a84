import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { nameInKey } from '../diagram/layout/keys.ts';
import { workloadOf } from '../request/workloadOf.ts';
import { roundRate } from './flows.ts';
import { useLoad } from './loadStore.ts';
import './load.css';

const NAMES_MAX = 2;

/** The rate at which Pods call a Service. Without a load from Pods it renders `children`. */
export function CallRate({ service, children }: { service: string; children: ReactNode }) {
  const { t } = useTranslation('appLoad');
  const text = useLoad(({ flows }) => {
    const flow = flows.find((f) => f.via === service);
    const pods = flow?.callers.filter((c) => c.key.startsWith('Pod/')) ?? [];
    if (!flow || pods.length === 0) return '';
    const calls = flow.callers.reduce((n, c) => n - (pods.includes(c) ? 0 : c.calls), flow.calls);
    const names = new Set(pods.map((c) => nameInKey(workloadOf(c.key))));
    return [roundRate((flow.rate * calls) / flow.calls), ...[...names].sort()].join(' ');
  });
  if (text === '') return children;
  const [rate, ...names] = text.split(' ');
  return (
    <p className="load-rate fine-print nowrap">
      <b>{t('calls', { rate })}</b>{' '}
      {names.length > NAMES_MAX
        ? t('fromMany', { n: names.length })
        : t('from', { names: names.join(', ') })}
    </p>
  );
}
