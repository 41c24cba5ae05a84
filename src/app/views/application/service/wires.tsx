import type { ComponentProps, ReactNode } from 'react';
import type { AccessCaller } from '../../../../protocol/serviceAccess.ts';
import { Line, Note, Text } from '../../../base/draw/shapes.tsx';
import { lineThrough, type Point } from '../../../base/kit/geometry.ts';
import { SignView } from '../diagram/figures.tsx';
import type { Sign } from '../diagram/layout/Drawing.ts';
import '../diagram/ink.css';

/** Returns whether the request of any of these callers has reached a server. */
export function arrives(...callers: readonly (AccessCaller | undefined)[]): boolean {
  return callers.some((caller) => caller?.result?.hasArrived);
}

/** A line of small print. It is centered unless it has `align`. */
export function Label(props: ComponentProps<typeof Text>) {
  return <Note size={18} align="middle" {...props} />;
}

interface FigureProps extends Pick<Sign, 'shape' | 'at' | 'turn'> {
  readonly scale: number;
  readonly tone: string;
  readonly dashed?: boolean;
  readonly children?: ReactNode;
}

/** A sign of the Application diagram, enlarged. Its children turn with it. */
export function Figure({ shape, at, turn = 0, scale, tone, dashed, children }: FigureProps) {
  const style = {
    '--tone': `var(--${tone})`,
    strokeDasharray: dashed ? '2.6 2' : undefined,
  };
  return (
    <g transform={`translate(${at.join()}) rotate(${turn})`} style={style}>
      <g transform={`scale(${scale})`}>
        <SignView sign={{ id: shape, shape, at: [0, 0] }} />
      </g>
      {children}
    </g>
  );
}

/** The end of a way: gray at a wall without a door, and red at a fault. */
export function Cross({ at, tone = 'ink-3' }: { at: Point; tone?: string }) {
  return <Figure shape="cross" scale={1.55} {...{ at, tone }} />;
}

/** The plug of a caller that uses a port that the Service does not have. */
export function StrayPlug({ at, turn, port }: { at: Point; turn: number; port: number | string }) {
  return (
    <Figure shape="misfit" scale={1.8} tone="fail" {...{ at, turn }}>
      <g transform={turn > 90 ? 'rotate(180 2 0)' : undefined}>
        <Text
          at={[2, 0]}
          align="middle"
          size={String(port).length > 3 ? 20 : 25}
          tone="on-fill"
          max={56}
        >
          {port}
        </Text>
      </g>
    </Figure>
  );
}

interface WireProps {
  readonly through: readonly Point[];
  /** Requests get through, so it is thick and colored. */
  readonly isLit: boolean;
  readonly isTunnel?: boolean;
  readonly hasTip?: boolean;
  readonly dashed?: boolean;
}

/** A part of a way. Its last segment is horizontal or vertical. */
export function Wire({ through, isLit, isTunnel, hasTip, dashed = false }: WireProps) {
  const [[fromX, fromY], [x, y]] = through.slice(-2) as [Point, Point];
  const [right, down] = [Math.sign(x - fromX), Math.sign(y - fromY)];
  const path = lineThrough(
    hasTip ? through.with(through.length - 1, [x - 10 * right, y - 10 * down]) : through,
    18,
  );
  const tone = isTunnel ? 'api' : isLit ? 'data' : 'ink-3';
  return (
    <>
      {isTunnel && <Line path={path} tone="api 12" width={22} />}
      <Line
        {...{ path, tone, dashed }}
        width={isLit ? 5 : 2.5}
        className={isLit ? 'expose-lit' : undefined}
      />
      {hasTip && (
        <Figure
          shape="tip"
          at={[x, y]}
          turn={right < 0 ? 180 : 90 * down}
          scale={1.8}
          tone={tone}
        />
      )}
    </>
  );
}

/** Draws wires that share segments, the lit ones on top. */
export function Wires({ all }: { all: readonly (WireProps | false | undefined)[] }) {
  return all
    .filter((wire) => !!wire)
    .toSorted((a, b) => Number(a.isLit) - Number(b.isLit))
    .map((wire) => <Wire key={wire.through.join()} {...wire} />);
}
