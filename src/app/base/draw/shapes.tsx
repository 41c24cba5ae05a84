import { type ComponentProps, type CSSProperties, type ReactNode, use } from 'react';
import type { MarkName } from '../kit/marks.ts';
import type { Workload } from '../stores/workloads.ts';
import { fitText, legible } from './fitText.ts';
import { LeastType } from './LeastType.ts';
import type { Point, Rect } from '../kit/geometry.ts';
import { between, middleOf, rectAround } from '../kit/geometry.ts';
import type { Font } from '../kit/textWidth.ts';
import { textWidth } from '../kit/textWidth.ts';
import './shapes.css';

// The shapes of pictures in SVG. A colour is a token, `raft`, or a tint of it: `raft 16` on a panel, `raft 8 canvas`.

function paint(colour = 'none'): string {
  const [token, percent, ground = 'panel'] = colour.split(' ');
  if (token === 'none') return token;
  return percent
    ? `color-mix(in srgb, var(--${token}) ${percent}%, var(--${ground}))`
    : `var(--${token})`;
}

/** Keeps the browser from translating an SVG element, whose type lacks this attribute. */
export const UNTRANSLATED = { translate: 'no' };

interface TextProps {
  /** Its start, middle or end, and the middle of its height. */
  readonly at: Point;
  readonly align?: 'start' | 'middle' | 'end' | undefined;
  readonly size?: number;
  /** Without one, it has the `color` of its group. */
  readonly tone?: string | undefined;
  readonly font?: Font;
  /** Makes `mono` bold. */
  readonly heavy?: boolean;
  /** The width that it may take. */
  readonly max?: number;
  /** It is a value that the reader needs: it shrinks as far as it must, and is never cut. */
  readonly whole?: boolean;
  /** It is a name or a kind, which the browser must not translate. `mono` implies that. */
  readonly isName?: boolean;
  readonly children: string | number;
}

/** One line of text. */
export function Text(props: TextProps) {
  const { at, align, size = 24, tone, font = 'bold', heavy, max = Infinity, whole } = props;
  const given = String(props.children);
  const [text, fontSize] = whole
    ? [given, Math.min(size, max / textWidth(given, 1, font))]
    : fitText(given, size, font, max);
  return (
    <text
      {...legible(at[0], fontSize, max / (textWidth(text, 1, font) || 1), use(LeastType))}
      {...((props.isName || font === 'mono') && UNTRANSLATED)}
      y={at[1]}
      textAnchor={align}
      className={`draw-text draw-${font}${heavy ? ' draw-heavy' : ''}`}
      style={tone ? { fill: paint(tone) } : undefined}
    >
      {text}
    </text>
  );
}

/** A text that explains a name or a shape, in lighter type. */
export function Note(props: TextProps) {
  return <Text font="sans" tone="ink-2" {...props} />;
}

export interface Painted {
  readonly fill?: string | undefined;
  /** The colour and the width of the outline. */
  readonly tone?: string | undefined;
  readonly width?: number;
  readonly dashed?: boolean;
  readonly className?: string | undefined;
}

/** A shape without a colour of its own is left to the stylesheet. */
function attributesOf({ fill, tone, width = 2, dashed, className }: Painted) {
  if (!fill && !tone) return { className };
  const style: CSSProperties = { fill: paint(fill), stroke: paint(tone), strokeWidth: width };
  return { className, style: dashed ? { ...style, strokeDasharray: '8 7' } : style };
}

/** A rectangle with round corners. */
export function Box({ rect, round = 10, ...painted }: Painted & { rect: Rect; round?: number }) {
  const { x, y, w: width, h: height } = rect;
  return <rect {...{ x, y, width, height }} rx={round} {...attributesOf(painted)} />;
}

type LabeledProps = ComponentProps<typeof Box> &
  Omit<TextProps, 'at' | 'align'> & { readonly ink?: string };

/** A box with a text in its middle. `tone` is the colour of its outline, and `ink` that of its text. */
export function LabeledBox({ ink, ...props }: LabeledProps) {
  return (
    <>
      <Box {...props} />
      <Text {...props} at={middleOf(props.rect)} align="middle" tone={ink} />
    </>
  );
}

/** A circle. */
export function Disc({ at, radius, ...painted }: Painted & { at: Point; radius: number }) {
  return <circle cx={at[0]} cy={at[1]} r={radius} {...attributesOf(painted)} />;
}

/** A path with round ends. */
export function Line({ path, ...painted }: Painted & { path: string }) {
  return <path d={path} strokeLinecap="round" strokeLinejoin="round" {...attributesOf(painted)} />;
}

interface SignProps {
  readonly name: MarkName;
  readonly at: Point;
  readonly size: number;
  /** The colour of a disc below it, which keeps it clear of a line. */
  readonly ground?: string;
}

/** A mark of the status language, centred on a point. */
export function Sign({ name, at, size, ground }: SignProps) {
  const { x, y } = rectAround(at, size);
  return (
    <>
      {ground && <Disc at={at} radius={size / 2 + 2} fill={ground} />}
      <use href={`#mark-${name}`} x={x} y={y} width={size} height={size} />
    </>
  );
}

/** Moves its children to a point. */
export function At({ at: [x, y], children }: { at: Point; children: ReactNode }) {
  return <g transform={`translate(${x} ${y})`}>{children}</g>;
}

/** Fades its children in when the beat opens, if they are new. */
export function Appear({ when = true, children }: { when?: boolean; children: ReactNode }) {
  return <g className={when ? 'draw-appear' : undefined}>{children}</g>;
}

interface TravelProps {
  readonly from: Point;
  readonly to: Point;
  /** Selects another animation, which gets the start as `--dx` and `--dy`. */
  readonly className?: string;
  readonly children: ReactNode;
}

/** Moves its children from one point to another when the beat opens. Without motion they are at the end. */
export function Travel({ from, to, className = 'draw-travel', children }: TravelProps) {
  const style = { '--dx': `${from[0] - to[0]}px`, '--dy': `${from[1] - to[1]}px` };
  return (
    <At at={to}>
      <g {...{ className, style }}>{children}</g>
    </At>
  );
}

interface ArrowProps {
  readonly from: Point;
  readonly to: Point;
  readonly tone: string;
  readonly width?: number;
  /** The share of the way at which the message stops. */
  readonly share?: number;
  /** The message: a mark, which points along the way, or children. */
  readonly mark?: MarkName | undefined;
  readonly children?: ReactNode;
}

/** The way of a message, and the message on it. */
export function Arrow({ from, to, tone, width = 6, share = 0.5, mark, children }: ArrowProps) {
  const turn = `rotate(${(Math.atan2(to[1] - from[1], to[0] - from[0]) * 180) / Math.PI})`;
  return (
    <>
      <Line path={`M${from.join()}L${to.join()}`} {...{ tone, width }} />
      <g transform={`translate(${to.join()}) ${turn}`}>
        <Line path="M-13 -11L0 0L-13 11" {...{ tone, width }} />
      </g>
      <Travel from={from} to={between(from, to, share)}>
        {mark && (
          <g transform={turn}>
            <Sign name={mark} at={[0, 0]} size={32} />
          </g>
        )}
        {children}
      </Travel>
    </>
  );
}

interface PlateProps {
  readonly at: Point;
  readonly tone: string;
  readonly size?: number;
  /** It has an outline in place of its fill. */
  readonly hollow?: boolean;
  readonly children: string;
}

/** A word on a label with round ends, centred on a point. */
export function Plate({ at, tone, size: usual = 22, hollow, children }: PlateProps) {
  const size = Math.max(usual, use(LeastType));
  const rect = rectAround(at, textWidth(children, size) + size * 1.4, size * 1.8);
  const painted = hollow ? { fill: 'panel', tone, width: 2.5 } : { fill: tone };
  return (
    <LabeledBox {...{ rect, size }} round={rect.h / 2} {...painted} ink={hollow ? tone : 'on-fill'}>
      {children}
    </LabeledBox>
  );
}

/** A card from the origin; with `tone` it is lit. */
export function Panel({ size: [w, h], tone }: { size: Point; tone?: string | undefined }) {
  const outline = { tone: tone ?? 'line-2', width: tone ? 3 : 1 };
  return <Box rect={{ x: 0, y: 0, w, h }} round={16} fill="panel" {...outline} />;
}

/** The chip of a workload, centred on a point. */
export function Chip({ at, of, size = 32 }: { at: Point; of: Workload; size?: number }) {
  return (
    <>
      <Box rect={rectAround(at, size)} round={size * 0.23} fill={`w${of.hue}`} />
      <Text at={at} align="middle" size={size * 0.64} tone="ink-1" isName>
        {of.letter}
      </Text>
    </>
  );
}
