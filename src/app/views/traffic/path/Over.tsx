import type { ReactNode } from 'react';
import type { Rect, Size } from '../../../base/kit/geometry.ts';
import { PLANS } from './plans.ts';

const percent = (part: number, whole: number): string => `${((100 * part) / whole).toFixed(2)}%`;

interface Props {
  readonly box: Rect;
  /** The picture's size in its own units. */
  readonly within?: Size;
  readonly children: ReactNode;
}

/** Lays a control over a part of a picture. */
export function Over({ box, within: { width, height } = PLANS.large, children }: Props) {
  const style = {
    left: percent(box.x, width),
    top: percent(box.y, height),
    width: percent(box.w, width),
    height: percent(box.h, height),
  };
  return (
    <div className="path-over" style={style}>
      {children}
    </div>
  );
}
