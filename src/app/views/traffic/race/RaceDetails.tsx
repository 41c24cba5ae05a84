import { useTranslation } from 'react-i18next';
import {
  nearestReply,
  PUBLISHED_COUNTS,
  publishedFigures,
} from '../../../../engine/network/latency/figures.ts';
import { OTHER_NODE_US } from '../../../../engine/network/latency/responseTime.ts';
import { duration } from '../../../base/kit/clock.ts';
import { formatNumber } from '../../../base/kit/formatNumber.ts';
import { RichText } from '../../../base/kit/RichText.tsx';
import { BackEndChoice } from './BackEndChoice.tsx';
import { useRace } from './raceStore.ts';
import type { Runner } from './runners.ts';

const CHAINS: Readonly<Record<Runner['mode'], string>> = {
  userspace: 'KUBE-PORTALS-CONTAINER → REDIRECT → kube-proxy → KUBE-PORTALS-HOST',
  iptables: 'KUBE-SERVICES → KUBE-SVC-… → KUBE-SEP-… → DNAT',
  ipvs: 'KUBE-CLUSTER-IP → kube-ipvs0 → virtual server',
  nftables: 'service-ips → service-… → numgen random → dnat',
};

function Facts({ runner: { mode, basis, total }, services }: { runner: Runner; services: number }) {
  const { t } = useTranslation('race');
  const backEnd = useRace((s) => s.backEnd);
  const measured =
    mode === 'ipvs' ? undefined : nearestReply(mode === 'iptables' ? backEnd : mode, services);
  const near = PUBLISHED_COUNTS.reduce((a, b) =>
    Math.abs(b - services) < Math.abs(a - services) ? b : a,
  );
  const published = publishedFigures(mode, near).find((f) => f.share === 0.5);
  return (
    <li>
      <b>{mode === 'iptables' ? backEnd : mode}</b> {total.toFixed(0)} µs · {t(`basis.${basis}`)}
      <p>
        {measured
          ? t('fact.measured', {
              ...measured,
              count: measured.services,
              shown: formatNumber(measured.services),
            })
          : t('fact.assumed')}
      </p>
      {published && <p>{t('fact.published', { us: published.us, shown: formatNumber(near) })}</p>}
      <code>{CHAINS[mode]}</code>
    </li>
  );
}

/** Renders the measured and published figures beside the race's own, and how they were taken. */
export function RaceDetails({ all, services }: { all: readonly Runner[]; services: number }) {
  const { t } = useTranslation('race');
  return (
    <div className="race-facts">
      <ul>
        {all.map((runner) => (
          <Facts key={runner.mode} runner={runner} services={services} />
        ))}
      </ul>
      <div className="race-back-end">
        <BackEndChoice />
        <p>{t('about.backEnd')}</p>
      </div>
      {['time', 'measured', 'published'].map((key) => (
        <p key={key}>
          <RichText text={t(`about.${key}`, { wire: duration(OTHER_NODE_US) })} />
        </p>
      ))}
    </div>
  );
}
