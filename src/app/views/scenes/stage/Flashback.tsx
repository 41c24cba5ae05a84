import { Rewind } from 'lucide-react';
import type { Point } from '../../../base/kit/geometry.ts';
import { rectAt } from '../../../base/kit/geometry.ts';
import { Box, Text } from '../../../base/draw/shapes.tsx';
import { textWidth } from '../../../base/kit/textWidth.ts';

/** Marks a picture that shows an earlier moment. `at` is its left edge, or with `atEnd` its right one. */
export function Flashback({
  at: [x, y],
  text,
  atEnd,
}: {
  at: Point;
  text: string;
  atEnd?: boolean;
}) {
  const width = textWidth(text, 22) + 58;
  const left = atEnd ? x - width : x;
  return (
    <g className="flashback" data-id="scene/flashback">
      <Box rect={rectAt(left, y - 18, width, 36)} fill="ink-1" />
      <Rewind
        x={left + 14}
        y={y - 11}
        size={22}
        color="var(--panel)"
        style={{ fill: 'var(--panel)' }}
      />
      <Text at={[left + 44, y]} size={22} tone="panel">
        {text}
      </Text>
    </g>
  );
}
