import { useTranslation } from 'react-i18next';
import { MEASURED } from '../../../../engine/network/latency/measured.ts';
import { basisOf } from '../../../../engine/network/latency/responseTime.ts';
import type { LoadPeriod } from '../../../../protocol/load.ts';
import { Line, Text } from '../../../base/draw/shapes.tsx';
import { useBox } from '../../../base/draw/useBox.ts';
import { duration } from '../../../base/kit/clock.ts';
import { formatNumber } from '../../../base/kit/formatNumber.ts';
import { ModeMark } from '../../../base/kit/ModeMark.tsx';
import type { Plot } from './plot.ts';
import { curveOf, failureMarks, plotOf } from './plot.ts';
import { modeOf, partsOf } from './readings.ts';
import './loadChart.css';

/** The widths of a period from which it shows its mark, its name and median, and all texts, px. */
const ROOM = { mark: 28, name: 96, all: 168 };

const AXIS = { tone: 'ink-3', width: 1.5 };
const LABEL = { size: 14, font: 'sans', tone: 'ink-3' } as const;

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
    <g className="load-period" data-id={`period/${mode}`}>
      {median && median.rules >= 1 && <Line path={p50.area} fill="wait-fill" />}
      {median && median.proxy > 0 && <Line path={belowRules.area} fill="ink-1" />}
      <Line path={common.area} fill="common" />
      <Line path={curveOf(period, plot, (x) => x.p99).line} tone="ink-3" />
      <Line path={p50.line} tone="ink-1" width={3} />
      {from > plot.left && <Line path={`M${from} 6V${plot.bottom + 6}`} {...AXIS} dashed />}
      {room > ROOM.mark && (
        <g transform={`translate(${from + 7} 10)`}>
          <foreignObject width={20} height={20}>
            <ModeMark mode={modeOf(period)} size={20} />
          </foreignObject>
          {room > ROOM.name && (
            <Text at={[25, 10]} size={room < ROOM.all ? 14 : 20}>
              {mode}
            </Text>
          )}
          {room > ROOM.name && syncUs > 0 && (
            <Text at={[2, 36]} {...LABEL} max={room - 10} whole>
              {t(room < ROOM.all ? 'writtenShort' : 'written', { time: duration(syncUs) })}
            </Text>
          )}
        </g>
      )}
      {median && to - from > ROOM.name / 2 && (
        <text
          className={to - from < ROOM.all ? 'median tight' : 'median'}
          x={middle}
          y={plot.y(median.total) - 20}
          textAnchor="middle"
          dominantBaseline="central"
        >
          <tspan>{value}</tspan>
          {unit}
          {isAssumed && to - from >= ROOM.all && ` ${t('trafficView:time.assumed')}`}
        </text>
      )}
      {hasBand && to - from > ROOM.name && (
        <Text
          at={[middle, plot.y(median.network + median.proxy / 2)]}
          align="middle"
          size={16}
          tone="panel"
        >
          kube-proxy
        </Text>
      )}
    </g>
  );
}

function Axes({ plot, runs }: { plot: Plot; runs: boolean }) {
  const { t } = useTranslation('load');
  const { left, right, bottom, end } = plot;
  return (
    <g>
      <Line path={`M${left} 6V${bottom}H${right}`} {...AXIS} />
      {plot.levels.map((us) => (
        <Text key={us} at={[left - 6, plot.y(us)]} align="end" {...LABEL}>
          {us === 0 ? 0 : duration(us)}
        </Text>
      ))}
      {plot.moments
        .filter(({ x }) => !runs || Math.abs(x - end) > 44)
        .map(({ x, text }) => (
          <Text key={text} at={[x, bottom + 16]} align="middle" {...LABEL}>
            {text}
          </Text>
        ))}
      {runs && (
        <Text at={[end, bottom + 16]} align="middle" {...LABEL}>
          {t('now')}
        </Text>
      )}
      <Text at={[left - 6, bottom + 40]} align="end" {...LABEL}>
        {t('failed')}
      </Text>
      <Line path={`M${left} ${bottom + 40}H${right}`} {...AXIS} tone="line-2" />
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
      <Text at={[0, -8]} size={16}>
        {name}
      </Text>
      <Text at={[0, 10]} {...LABEL} size={12}>
        {about}
      </Text>
    </g>
  ));
}

interface Props {
  /** At least one has points. */
  readonly periods: readonly LoadPeriod[];
  readonly services: number;
  readonly runs: boolean;
  /** The periods of another chart with the same scale of response times. */
  readonly compared?: readonly LoadPeriod[] | undefined;
}

/** Plots the median as an area and p99 as a line, with each change of mode and the failures. */
export function LoadChart({ periods, services, runs, compared }: Props) {
  const { t } = useTranslation('load');
  const [size, setBox] = useBox();
  const shown = periods.filter((p) => p.points.length > 0);
  const plot = plotOf(shown, size, compared);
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
              <Line path="M-5 -5l10 10m0 -10l-10 10" tone="fail" width={3} />
              <Text at={[9, 0]} size={14} tone="fail">
                {formatNumber(count)}
              </Text>
            </g>
          ))}
        </svg>
      )}
    </figure>
  );
}
