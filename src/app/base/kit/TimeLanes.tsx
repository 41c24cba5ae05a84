import type { PointerEvent } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { clockParts } from './clock.ts';
import './timeLanes.css';

/** One line of a chart. */
export interface Lane {
  readonly name: string;
  /** One for each time; null leaves a gap. */
  readonly values: readonly (number | null)[];
  readonly format: (value: number) => string;
  /** Levels that are drawn behind the line, by name, lowest first. A level of 0 is omitted. */
  readonly marks?: Readonly<Record<string, number>>;
  /** The lowest top of its scale. */
  readonly floor?: number;
  readonly tone?: 'data' | 'fail' | 'ok';
  /** The value is a count, which changes in steps. */
  readonly stepped?: boolean;
  /** Each value is drawn across the interval that ends at its time. */
  readonly intervals?: boolean;
}

/** The least distance between two labels, in percent of the height. */
const LABEL_GAP = 28;

function LanePlot({ lane, index }: { lane: Lane; index: number }) {
  const { values, format, floor = 1 } = lane;
  const marks = Object.entries(lane.marks ?? {}).filter(([, level]) => level > 0);
  const peak = Math.max(...values.map(Number));
  const top = Math.max(floor, peak, ...marks.map(([, level]) => level));
  const y = (value: number): number => Math.round(1000 - (1000 * value) / top) / 10;
  const path = values.map((value, i) => {
    if (value === null) return '';
    const begins = (values[i - 1] ?? null) === null;
    if (lane.intervals) return `${begins ? `M${Math.max(0, i - 1)} ` : 'V'}${y(value)}H${i}`;
    if (begins) return `M${i} ${y(value)}h0`;
    return lane.stepped ? `H${i}V${y(value)}` : `L${i} ${y(value)}`;
  });
  const labels = marks.length > 0 ? marks.toReversed() : [['', top] as const];
  return (
    <div className="time-plot" data-tone={lane.tone}>
      <svg viewBox={`0 0 ${values.length - 1} 100`} preserveAspectRatio="none" aria-hidden>
        {marks.map(([name, level]) => (
          <path key={name} className="level" d={`M0 ${y(level)}H${values.length - 1}`} />
        ))}
        {index < values.length - 1 && <path className="cursor" d={`M${index} 0V100`} />}
        <path className="values" d={path.join('')} />
      </svg>
      {labels.map(([name, level], i) => (
        <span
          key={name}
          style={{ top: `${Math.max(y(level), y(labels[0]![1]) + i * LABEL_GAP)}%` }}
        >
          {name} {format(level)}
        </span>
      ))}
    </div>
  );
}

interface Props {
  readonly times: readonly number[];
  readonly lanes: readonly Lane[];
}

/** Lines on one time axis. The pointer or the arrow keys select the moment whose values are shown. */
export function TimeLanes({ times, lanes }: Props) {
  const { t } = useTranslation('usage');
  const [chosen, choose] = useState<number>();
  const last = times.length - 1;
  const index = Math.min(chosen ?? last, last);
  const clock = (i: number): string => clockParts(times[i]!)[0];
  const texts = lanes.map(({ values, format }) =>
    values[index] === null ? '–' : format(values[index]!),
  );
  const point = ({ currentTarget, clientX }: PointerEvent): void => {
    const { left, width } = currentTarget.querySelector('svg')!.getBoundingClientRect();
    choose(clientX < left ? undefined : Math.round((last * (clientX - left)) / width));
  };
  return (
    <div
      className="time-lanes holds-input"
      onPointerMove={point}
      onPointerLeave={() => choose(undefined)}
    >
      {lanes.map((lane, i) => (
        <div key={lane.name} className="time-lane prose">
          <p>
            {lane.name} <b>{texts[i]}</b>
          </p>
          <LanePlot lane={lane} index={index} />
        </div>
      ))}
      <p className="time-axis">
        <span>{clock(0)}</span>
        {index < last && <b>{clock(index)}</b>}
        <span>{clock(last)}</span>
      </p>
      <input
        type="range"
        className="sr"
        aria-label={t('moment')}
        aria-valuetext={[clock(index), ...lanes.map((lane, i) => `${lane.name} ${texts[i]}`)].join(
          ', ',
        )}
        max={last}
        value={index}
        onChange={(e) => choose(e.currentTarget.valueAsNumber)}
        onBlur={() => choose(undefined)}
      />
    </div>
  );
}
