import { useTranslation } from 'react-i18next';
import type { Dataplane } from '../../../../engine/api/Dataplane.ts';
import { DATAPLANES } from '../../../../engine/api/Dataplane.ts';
import {
  IPVS_RATIOS,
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
import { basisText } from './basisText.ts';
import { LatencySources } from './sourceTables.tsx';
import { SyncTimes } from './SyncTimes.tsx';
import '../figureTable.css';

const PERCENTILES = [50, 90, 99];

/** What we measured for a mode, or what stands in for it. */
function Measured({ mode, services }: { mode: Dataplane; services: number }) {
  const { t } = useTranslation('race');
  const backEnd = useBackEnd();
  if (mode === 'ebpf') return t('fact.hook');
  if (mode === 'ipvs') {
    const ratios = [...IPVS_RATIOS].map(([n, times]) =>
      t('fact.ratio', { times, shown: formatNumber(n) }),
    );
    return `${t('fact.assumed')} ${t('fact.ratios', { ratios: ratios.join(' · ') })}`;
  }
  const row = nearestReply(mode === 'iptables' ? backEnd : mode, services);
  return t('fact.measured', { ...row, count: row.services, shown: formatNumber(row.services) });
}

function PercentileRow({ mode, services }: { mode: Dataplane; services: number }) {
  const { t } = useTranslation('race');
  const model = BACK_ENDS[useBackEnd()];
  const near = PUBLISHED_COUNTS.reduce((a, b) =>
    Math.abs(b - services) < Math.abs(a - services) ? b : a,
  );
  const published = publishedFigures(mode, near).find((f) => f.share === 0.5);
  return (
    <tr>
      <th scope="row">{mode}</th>
      {PERCENTILES.map((p) => (
        <td key={p} className="nowrap">
          {responseTime(model, mode, services, p / 100).total.toFixed(0)} µs
        </td>
      ))}
      <td>{basisText({ mode, basis: basisOf(model, mode) }, t)}</td>
      <td>
        <Measured mode={mode} services={services} />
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
        {DATAPLANES.map((mode) => (
          <PercentileRow key={mode} mode={mode} services={services} />
        ))}
      </Table>
      {(['time', 'measured', 'ebpf', 'published'] as const).map((key) => (
        <p key={key}>
          <RichText text={t(`about.${key}`, { wire: duration(OTHER_NODE_US) })} />
        </p>
      ))}
      <LatencySources model={BACK_ENDS[backEnd]} />
      <SyncTimes services={services} />
    </div>
  );
}
