import type { CSSProperties, ReactNode } from 'react';
import type { Point } from '../../../../base/kit/geometry.ts';
import { rectAround } from '../../../../base/kit/geometry.ts';
import { Box, Line, Text } from '../../../../base/draw/shapes.tsx';
import type { Drawing, Moment } from '../drawing.ts';
import { Controls } from '../../../../base/draw/Controls.tsx';

export interface Drawn {
  readonly d: Drawing;
}

/** Draws its content as not done until a moment, and as done from then on; CSS switches them. */
export function When({ when, children }: { when: Moment; children: (done: boolean) => ReactNode }) {
  const before = when !== true && children(false);
  const after = when !== false && children(true);
  const style = typeof when === 'number' ? { animationDelay: `${when}ms` } : undefined;
  return (
    <>
      {before && (
        <g className={style && 'path-until'} style={style}>
          {before}
        </g>
      )}
      {after && (
        <g className={style && 'path-from'} style={style}>
          {after}
        </g>
      )}
    </>
  );
}

export function Chevron({ at: [x, y] }: { at: Point }) {
  return (
    <Controls>
      <Line path={`M${x - 5},${y - 2}l5,5 5,-5`} tone="ink-2" width={1.75} />
    </Controls>
  );
}

/** The pips of each face, as column and row from 0 to 2. */
const PIPS = ['11', '02 20', '02 11 20', '00 02 20 22', '00 02 11 20 22', '00 01 02 20 21 22'];

interface DieProps {
  readonly at: Point;
  readonly size: number;
  /** Above six, it is written as a number. 0 is a blank face. */
  readonly face: number;
  readonly hit?: boolean;
  /** The timing of its roll. */
  readonly rolls?: CSSProperties | undefined;
}

export function Die({ at, size, face, hit = false, rolls }: DieProps) {
  const offset = (digit: string): number => ((Number(digit) - 1) * size) / 4.2;
  return (
    <g
      className={`path-die ${hit ? 'hit' : ''} ${rolls ? 'rolls' : ''}`}
      style={rolls}
      data-face={face}
    >
      <Box rect={rectAround(at, size)} round={size / 5} />
      {PIPS[face - 1]?.split(' ').map((pip) => (
        <circle key={pip} cx={at[0] + offset(pip[0]!)} cy={at[1] + offset(pip[1]!)} r={size / 11} />
      ))}
      {(face === 0 || face > PIPS.length) && (
        <Text at={at} align="middle" size={Math.round(size * 0.55)} max={size - 10} whole>
          {face === 0 ? '?' : String(face)}
        </Text>
      )}
    </g>
  );
}

/** A NetworkPolicy's wall across the flow, with its middle at `at`. */
export function Wall({ d, at: [x, y], height }: Drawn & { at: Point; height: number }) {
  return (
    <g className="path-wall" transform={d.plan.upright ? `rotate(90 ${x} ${y})` : undefined}>
      <Box rect={rectAround([x, y], 11, height)} round={2} fill="fail" />
      <path d={`M${x},${y - height / 2 + 21}v${height - 30}`} />
    </g>
  );
}
