import { Box as Cube } from 'lucide-react';
import { memo } from 'react';
import type { Rect } from '../../base/kit/geometry.ts';
import { rectStyle } from '../../base/kit/geometry.ts';

/** Bubbles of neighbouring tanks: their places as shares of width and height, and their radii. */
const BUBBLES = [
  [
    [0.1, 0.8, 5],
    [0.15, 0.62, 3],
    [0.09, 0.47, 2],
  ],
  [
    [0.9, 0.76, 4],
    [0.86, 0.55, 2.5],
  ],
  [
    [0.93, 0.84, 3],
    [0.89, 0.9, 2],
  ],
] as const;
/** Lower water has a flat surface. */
const WAVES_FROM_H = 90;
const WAVES_H = 14;

/** Returns the height that the waves take at the top of a tank. */
export function wavesIn(water: Rect): number {
  return water.h >= WAVES_FROM_H ? WAVES_H : 0;
}

function wave({ w, h }: Rect, top: number, swing: number): string {
  const q = w / 4;
  return `M0 ${h}V${top}q${q / 2} ${swing} ${q} 0t${q} 0t${q} 0t${q} 0V${h}z`;
}

/** Renders the static, decorative background of a node's Pods. `n` varies the bubbles. */
export const Water = memo(function Water({ box, n }: { box: Rect; n: number }) {
  if (wavesIn(box) === 0) return <div className="water flat" style={rectStyle(box)} />;
  return (
    <svg className="water" style={rectStyle(box)} aria-hidden="true">
      <path className="far" d={wave(box, 9, 10)} />
      <path d={wave(box, WAVES_H, -12)} />
      {BUBBLES[n % BUBBLES.length]!.map(([x, y, r]) => (
        <circle key={r} cx={box.w * x} cy={box.h * y} r={r} />
      ))}
    </svg>
  );
});

/** The outline of the first Pod, on each node that it could go to. */
export function Vacancy({ box }: { box: Rect }) {
  return (
    <div className="vacancy" style={{ ...rectStyle(box), paddingTop: wavesIn(box) }} aria-hidden>
      <span>
        <Cube size={20} strokeWidth={1.7} />
        nginx?
      </span>
    </div>
  );
}
