import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { MEASURED } from '../../../../engine/network/latency/measured.ts';
import { basisOf } from '../../../../engine/network/latency/responseTime.ts';
import type { LoadPeriod } from '../../../../protocol/load.ts';
import { duration } from '../../../base/kit/clock.ts';
import { formatNumber } from '../../../base/kit/formatNumber.ts';
import { ModeMark } from '../../../base/kit/ModeMark.tsx';
import { useSize } from '../../../base/kit/useSize.ts';
import type { Plot } from './plot.ts';
import { curveOf, failureMarks, plotOf } from './plot.ts';
import { modeOf, partsOf } from './readings.ts';
import './loadChart.css';

/** The widths of a period from which it shows its mark, its name and median, and all texts, px. */
const ROOM = { mark: 28, name: 96, all: 168 };

interface PeriodProps {
  readonly period: LoadPeriod;
  readonly plot: Plot;
  readonly services: number;
}

function Period({ period, plot, services }: PeriodProps) {
  const { t } = useTranslation('load');
  const { mode, times, syncUs } = period;
  const [from, to] = [plot.x(period.since), plot.x(period.until)];
  const middle = (from + to) / 2;
  // The title of the last period may use the empty part of the chart.
  const room = (to === plot.end ? plot.right : to) - from;
  const parts = (p50: number) => partsOf(period, p50, services);
  const p50 = curveOf(period, plot, (x) => x.p50);
  const belowRules = curveOf(period, plot, (x) => x.p50 - parts(x.p50).rules);
  const common = curveOf(period, plot, (x) => parts(x.p50).network);
  const median = times && parts(times.p50);
  const [, value, unit] = /^([\d.]+)(.*)/.exec(duration(median?.total ?? 0))!;
  const isAssumed = mode !== '' && basisOf(MEASURED, modeOf(period)) === 'assumed';
  const hasBand = median && plot.y(median.network) - plot.y(median.network + median.proxy) > 26;
  return (
    <g className={room < ROOM.all ? 'load-period tight' : 'load-period'} data-id={`period/${mode}`}>
      {median && median.rules >= 1 && <path className="rules" d={p50.area} />}
      {median && median.proxy > 0 && <path className="proxy" d={belowRules.area} />}
      <path className="network" d={common.area} />
      <path className="p99" d={curveOf(period, plot, (x) => x.p99).line} />
      <path className="p50" d={p50.line} />
      {from > plot.left && <path className="switch" d={`M${from} 6V${plot.bottom + 6}`} />}
      {room > ROOM.mark && (
        <g transform={`translate(${from + 7} 10)`}>
          <foreignObject width={20} height={20}>
            <ModeMark mode={modeOf(period)} size={20} />
          </foreignObject>
          {room > ROOM.name && (
            <text className="name" x={25} y={10}>
              {mode}
            </text>
          )}
          {room > ROOM.name && syncUs > 0 && (
            <text x={2} y={36}>
              {room < ROOM.all ? duration(syncUs) : t('written', { time: duration(syncUs) })}
            </text>
          )}
        </g>
      )}
      {median && to - from > ROOM.name / 2 && (
        <text
          className={to - from < ROOM.all ? 'median tight' : 'median'}
          x={middle}
          y={plot.y(median.total) - 20}
        >
          <tspan>{value}</tspan>
          {unit}
          {isAssumed && to - from >= ROOM.all && ` ${t('trafficView:time.assumed')}`}
        </text>
      )}
      {hasBand && to - from > ROOM.name && (
        <text className="band heading" x={middle} y={plot.y(median.network + median.proxy / 2)}>
          kube-proxy
        </text>
      )}
    </g>
  );
}

function Axes({ plot, runs }: { plot: Plot; runs: boolean }) {
  const { t } = useTranslation('load');
  const { left, right, bottom, end } = plot;
  return (
    <g className="load-axes">
      <path d={`M${left} 6V${bottom}H${right}`} />
      {plot.levels.map((us) => (
        <text key={us} x={left - 6} y={plot.y(us)} textAnchor="end">
          {us === 0 ? 0 : duration(us)}
        </text>
      ))}
      {plot.moments
        .filter(({ x }) => !runs || Math.abs(x - end) > 44)
        .map(({ x, text }) => (
          <text key={text} x={x} y={bottom + 16} textAnchor="middle">
            {text}
          </text>
        ))}
      {runs && (
        <text x={end} y={bottom + 16} textAnchor="middle">
          {t('now')}
        </text>
      )}
      <text x={left - 6} y={bottom + 40} textAnchor="end">
        {t('failed')}
      </text>
      <path className="faint" d={`M${left} ${bottom + 40}H${right}`} />
    </g>
  );
}

/** Names both curves at their ends. */
function CurveNames({ plot, last }: { plot: Plot; last: LoadPeriod }) {
  const { t } = useTranslation('load');
  const times = last.points.at(-1)?.times;
  if (!times) return null;
  const low = Math.min(plot.y(times.p50), plot.bottom - 20);
  const names = [
    ['p50', t('median'), low],
    ['p99', t('slowest'), Math.min(plot.y(times.p99), low - 38)],
  ] as const;
  return names.map(([name, about, y]) => (
    <g key={name} className="load-curve-name" transform={`translate(${plot.end + 8} ${y})`}>
      <text y={-8}>{name}</text>
      <text y={10}>{about}</text>
    </g>
  ));
}

interface Props {
  /** At least one has points. */
  readonly periods: readonly LoadPeriod[];
  readonly services: number;
  readonly runs: boolean;
}

/** Plots the median as an area and p99 as a line, with each change of mode and the failures. */
export function LoadChart({ periods, services, runs }: Props) {
  const { t } = useTranslation('load');
  const [box, setBox] = useState<HTMLElement | null>(null);
  const size = useSize(box);
  const shown = periods.filter((p) => p.points.length > 0);
  const plot = plotOf(shown, size);
  return (
    <figure ref={setBox} className="load-chart" aria-label={t('chart')}>
      {size.width > 0 && (
        <svg {...size} aria-hidden="true">
          {shown.map((period) => (
            <Period key={period.since} {...{ period, plot, services }} />
          ))}
          <Axes plot={plot} runs={runs} />
          <CurveNames plot={plot} last={shown.at(-1)!} />
          {failureMarks(shown, plot).map(({ x, count }) => (
            <g key={x} className="load-failure" transform={`translate(${x} ${plot.bottom + 40})`}>
              <path d="M-5 -5l10 10m0 -10l-10 10" />
              <text x={9}>{formatNumber(count)}</text>
            </g>
          ))}
        </svg>
      )}
    </figure>
  );
}
