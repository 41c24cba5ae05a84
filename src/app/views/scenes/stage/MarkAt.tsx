import type { MarkName } from '../../../base/kit/marks.ts';
import type { Point } from './room.ts';

interface Props {
  readonly name: MarkName;
  readonly at: Point;
  readonly size: number;
}

/** A mark inside an SVG, centred on a point. */
export function MarkAt({ name, at, size }: Props) {
  const [x, y] = [at.x - size / 2, at.y - size / 2];
  return <use href={`#mark-${name}`} x={x} y={y} width={size} height={size} />;
}
