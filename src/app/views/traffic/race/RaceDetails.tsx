import { useTranslation } from 'react-i18next';
import type { ProxyMode } from '../../../../engine/api/ProxyMode.ts';
import { PROXY_MODES } from '../../../../engine/api/ProxyMode.ts';
import {
  nearestReply,
  PUBLISHED_COUNTS,
  publishedFigures,
} from '../../../../engine/network/latency/figures.ts';
import {
  BACK_ENDS,
  basisOf,
  OTHER_NODE_US,
  responseTime,
} from '../../../../engine/network/latency/responseTime.ts';
import type { BackEnd } from '../../../../engine/network/latency/responseTime.ts';
import { Segmented } from '../../../base/kit/choices.tsx';
import { Table } from '../../../base/kit/Table.tsx';
import { duration } from '../../../base/kit/clock.ts';
import { formatNumber } from '../../../base/kit/formatNumber.ts';
import { RichText } from '../../../base/kit/RichText.tsx';
import { useRevealed } from '../useRevealed.ts';
import { setBackEnd, useBackEnd } from '../../../base/stores/raceStore.ts';
import { LatencySources } from './sourceTables.tsx';
import { SyncTimes } from './SyncTimes.tsx';
import '../figureTable.css';

const PERCENTILES = [50, 90, 99];

function PercentileRow({ mode, services }: { mode: ProxyMode; services: number }) {
  const { t } = useTranslation('race');
  const backEnd = useBackEnd();
  const model = BACK_ENDS[backEnd];
  const measured =
    mode === 'ipvs' ? undefined : nearestReply(mode === 'iptables' ? backEnd : mode, services);
  const near = PUBLISHED_COUNTS.reduce((a, b) =>
    Math.abs(b - services) < Math.abs(a - services) ? b : a,
  );
  const published = publishedFigures(mode, near).find((f) => f.share === 0.5);
  return (
    <tr>
      <th scope="row">{mode}</th>
      {PERCENTILES.map((p) => (
        <td key={p}>{responseTime(model, mode, services, p / 100).total.toFixed(0)} µs</td>
      ))}
      <td>{t(`basis.${basisOf(model, mode)}`)}</td>
      <td>
        {measured
          ? t('fact.measured', {
              ...measured,
              count: measured.services,
              shown: formatNumber(measured.services),
            })
          : t('fact.assumed')}
        {published && <p>{t('fact.published', { us: published.us, shown: formatNumber(near) })}</p>}
      </td>
    </tr>
  );
}

/** Renders the model's percentiles and sync times, beside measured and published figures. */
export function RaceDetails({ services }: { services: number }) {
  const { t } = useTranslation('race');
  const backEnd = useBackEnd();
  const backEnds = Object.keys(BACK_ENDS) as BackEnd[];
  const percentiles = PERCENTILES.map((p) => `p${p}`);
  return (
    <div ref={useRevealed()} className="traffic-figures">
      <div className="flex-wrap">
        <Segmented label={t('backEnd')} values={backEnds} value={backEnd} onChoose={setBackEnd} />
        <p>{t('about.backEnd')}</p>
      </div>
      <Table
        caption={t('percentiles', { count: services, shown: formatNumber(services) })}
        columns={[t('column.mode'), ...percentiles, t('column.basis'), t('column.compared')]}
      >
        {PROXY_MODES.map((mode) => (
          <PercentileRow key={mode} mode={mode} services={services} />
        ))}
      </Table>
      {(['time', 'measured', 'published'] as const).map((key) => (
        <p key={key}>
          <RichText text={t(`about.${key}`, { wire: duration(OTHER_NODE_US) })} />
        </p>
      ))}
      <LatencySources model={BACK_ENDS[backEnd]} />
      <SyncTimes services={services} />
    </div>
  );
}
