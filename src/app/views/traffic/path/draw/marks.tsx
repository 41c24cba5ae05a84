import type { CSSProperties, ReactNode } from 'react';
import type { MarkName } from '../../../../base/kit/marks.ts';
import { workloadNamed } from '../../../../base/stores/workloads.ts';
import type { Drawing, Moment } from '../drawing.ts';
import type { Point } from '../geometry.ts';
import { boxAround } from '../geometry.ts';
import { textWidth } from '../textWidth.ts';

export interface Drawn {
  readonly d: Drawing;
}

/** Draws its content as not done until a moment, and as done from then on; CSS switches them. */
export function At({ when, children }: { when: Moment; children: (done: boolean) => ReactNode }) {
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

interface LabelProps {
  readonly at: Point;
  /** Classes of `path.css`: font, weight, anchor and colour. */
  readonly look?: string;
  readonly size?: number;
  /** A text that is wider gets a smaller font. */
  readonly max?: number;
  readonly children: string;
}

export function Label({ at: [x, y], look = '', size = 18, max = Infinity, children }: LabelProps) {
  const width = textWidth(children, size, look.includes('code'));
  const fontSize = Math.floor(size * Math.min(1, max / width));
  return (
    <text x={x} y={y} fontSize={fontSize} className={look}>
      {children}
    </text>
  );
}

export function Sign({ name, at, size = 18 }: { name: MarkName; at: Point; size?: number }) {
  return <use href={`#mark-${name}`} {...boxAround(at, size)} />;
}

/** The chip of a workload. */
export function Chip({ at, namespace, name }: { at: Point; namespace: string; name: string }) {
  const { letter, hue } = workloadNamed(namespace, name);
  return (
    <>
      <rect {...boxAround(at, 23)} rx={6} fill={`var(--w${hue})`} />
      <Label at={at} look="centre heavy" size={15}>
        {letter}
      </Label>
    </>
  );
}

export function Chevron({ at: [x, y] }: { at: Point }) {
  return <path className="chevron" d={`M${x - 5},${y - 2}l5,5 5,-5`} />;
}

interface PillProps {
  readonly at: Point;
  readonly tone: string;
  readonly size: number;
  readonly children: string;
}

export function Pill({ at, tone, size, children }: PillProps) {
  return (
    <g className={`path-pill ${tone}`}>
      <rect {...boxAround(at, textWidth(children, size) + 20, size + 14)} rx={size / 2 + 7} />
      <Label at={at} look="centre heavy" size={size}>
        {children}
      </Label>
    </g>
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
      <rect {...boxAround(at, size)} rx={size / 5} />
      {PIPS[face - 1]?.split(' ').map((pip) => (
        <circle key={pip} cx={at[0] + offset(pip[0]!)} cy={at[1] + offset(pip[1]!)} r={size / 11} />
      ))}
      {(face === 0 || face > PIPS.length) && (
        <Label at={at} look="centre heavy hue" size={Math.round(size * 0.55)} max={size - 10}>
          {face === 0 ? '?' : String(face)}
        </Label>
      )}
    </g>
  );
}

/** A NetworkPolicy's wall across the flow, with its middle at `at`. */
export function Wall({ d, at: [x, y], height }: Drawn & { at: Point; height: number }) {
  return (
    <g className="path-wall" transform={d.plan.upright ? `rotate(90 ${x} ${y})` : undefined}>
      <rect {...boxAround([x, y], 11, height)} rx={2} />
      <path d={`M${x},${y - height / 2 + 21}v${height - 30}`} />
    </g>
  );
}
