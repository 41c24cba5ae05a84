import type { Point } from './room.ts';

interface Props {
  readonly at: Point;
  readonly radius: number;
  readonly width: number;
  /** The share of the circle that is left, 0 to 1. */
  readonly share: number;
}

/** A ring that drains towards its top. `--arc` is its colour, and `--step` the time of a change. */
export function TimerArc({ at: { x, y }, radius, width, share }: Props) {
  return (
    <g className="timer-arc" strokeWidth={width} transform={`translate(${x} ${y}) rotate(-90)`}>
      <circle r={radius} />
      <circle
        r={radius}
        pathLength={1}
        style={{ strokeDashoffset: 1 - share, opacity: share > 0 ? 1 : 0 }}
      />
    </g>
  );
}
