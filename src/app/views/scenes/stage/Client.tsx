import type { Point, Rect } from '../../../base/kit/geometry.ts';
import { rectAround } from '../../../base/kit/geometry.ts';
import { Box, LabeledBox } from '../../../base/draw/shapes.tsx';

/** The colours of a line that carries nothing, and of the ground of the API server. */
export const IDLE = 'api 35 canvas';
/** A program that talks to the API server. */
export function Client({
  at,
  width = 124,
  children,
}: {
  at: Point;
  width?: number;
  children: string;
}) {
  const outline = { round: 25, fill: 'panel', tone: 'api', width: 2.5 };
  return (
    <LabeledBox rect={rectAround(at, width, 50)} {...outline} max={width - 16}>
      {children}
    </LabeledBox>
  );
}

/** The ground on which a sketch draws what the API server has or does. */
export function ServerBox({ rect }: { readonly rect: Rect }) {
  return <Box rect={rect} round={18} fill="api 7 canvas" tone="api" />;
}
