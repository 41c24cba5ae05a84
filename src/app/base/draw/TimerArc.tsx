import type { Point } from '../kit/geometry.ts';
import './shapes.css';

interface Props {
  readonly at: Point;
  readonly radius: number;
  readonly width: number;
  /** The name of a token. */
  readonly tone: string;
  /** The share of the circle that is left, 0 to 1. */
  readonly share: number;
}

/** A ring that drains towards its top. */
export function TimerArc({ at, radius, width, tone, share }: Props) {
  // The round end of an empty arc would remain as a dot.
  const style = {
    stroke: `var(--${tone})`,
    strokeDashoffset: 1 - share,
    opacity: Math.sign(share),
  };
  return (
    <g fill="none" strokeWidth={width} transform={`translate(${at.join(' ')}) rotate(-90)`}>
      <circle r={radius} style={{ stroke: 'var(--line-1)' }} />
      <circle className="draw-arc" r={radius} pathLength={1} style={style} />
    </g>
  );
}
