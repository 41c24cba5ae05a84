import type { ComponentProps } from 'react';
import { Button } from '../../../base/kit/Button.tsx';
import type { Point } from '../../../base/kit/geometry.ts';
import { ProblemNumber } from '../../../base/kit/ProblemNumber.tsx';

/** The distance between octagons on one thing, px. */
const STEP = 26;

interface Props extends ComponentProps<typeof ProblemNumber> {
  readonly id: string;
  readonly label: string;
  readonly at: Point;
  /** The number of octagons that follow it at the same point. */
  readonly before: number;
  readonly onPress: () => void;
}

/** A problem's number as a button on a drawing. */
export function Octagon({ id, label, at: [x, y], before, onPress, ...number }: Props) {
  return (
    <Button
      look="disc"
      label={label}
      className="problem-octagon"
      style={{ left: x - before * STEP, top: y }}
      data-id={id}
      onClick={onPress}
    >
      <ProblemNumber {...number} />
    </Button>
  );
}
