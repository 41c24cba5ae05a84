import { useEffect, useRef } from 'react';
import type { DotField } from '../../base/graph/dotField.ts';
import type { Fate } from '../../base/graph/walk.ts';
import { fateOf } from '../../base/graph/walk.ts';
import { colour } from '../../base/kit/colours.ts';
import { useWalk } from './useWalk.ts';

/** Returns the colour and opacity of the overlay on a machine's square. */
function cover(f: Fate): readonly [name: string, alpha: number] {
  if (f.state === 'leaves') return ['fail', 0.85];
  if (f.state === 'out') return ['canvas', 0.85];
  return ['ok', f.state === 'best' ? 1 : 0.7 * f.share];
}

interface Props {
  readonly field: DotField;
  readonly width: number;
  readonly height: number;
}

/** Renders the scheduler's table on the dot map, repainting one canvas for each row. */
export function FateDots({ field, width, height }: Props) {
  const { walk, row } = useWalk();
  const ref = useRef<HTMLCanvasElement>(null);
  useEffect(() => {
    const g = ref.current?.getContext('2d');
    if (!g || !walk) return;
    g.clearRect(0, 0, width, height);
    for (const { name, x, y } of field.tiles) {
      const [fill, alpha] = cover(fateOf(walk, row, name));
      g.globalAlpha = alpha;
      g.fillStyle = colour(fill);
      g.fillRect(x, y, field.pitch - 3, field.pitch - 3);
    }
  }, [walk, row, field, width, height]);
  return walk ? (
    <canvas ref={ref} className="fate-dots" width={width} height={height} aria-hidden />
  ) : null;
}
