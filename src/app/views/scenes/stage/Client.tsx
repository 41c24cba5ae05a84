import type { Point } from '../../../base/kit/geometry.ts';
import { rectAround } from '../../../base/kit/geometry.ts';
import { Box, Text } from '../../../base/draw/shapes.tsx';

/** The colours of a line that carries nothing, and of the ground of the API server. */
export const IDLE = 'api 35 canvas';
export const SERVER = 'api 7 canvas';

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
  return (
    <>
      <Box rect={rectAround(at, width, 50)} round={25} fill="panel" tone="api" width={2.5} />
      <Text at={at} align="middle" max={width - 16}>
        {children}
      </Text>
    </>
  );
}
