import { memo } from 'react';
import type { Rect } from '../../../base/kit/geometry.ts';
import { rectStyle } from '../../../base/kit/geometry.ts';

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

interface Props {
  readonly box: Rect;
  /** How far the water reaches below its Pods, around the disks. */
  readonly floorHeight: number;
  /** Varies the bubbles. */
  readonly index: number;
}

/** Renders the static background of a node's Pods. It measures nothing. */
export const Water = memo(function Water({ box: pods, floorHeight, index }: Props) {
  const box = { ...pods, h: pods.h + floorHeight };
  if (wavesIn(pods) === 0) return <div className="water flat" style={rectStyle(box)} />;
  return (
    <svg className="water" style={rectStyle(box)} aria-hidden="true">
      <path className="far" d={wave(box, 9, 10)} />
      <path d={wave(box, WAVES_H, -12)} />
      {BUBBLES[index % BUBBLES.length]!.map(([x, y, r]) => (
        <circle key={r} cx={box.w * x} cy={pods.h * y} r={r} />
      ))}
    </svg>
  );
});
