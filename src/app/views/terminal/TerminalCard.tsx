import { Card } from '../../base/kit/Card.tsx';
import type { Size } from '../../base/kit/geometry.ts';

/** The card's padding, and the greatest and least size of its type, px. */
const PADDING = { x: 54, y: 42 };
const TYPE = { most: 30, least: 16, leastUpright: 12 };
const LINE_HEIGHT = 1.4;

/** Commands and what they printed, as large as they fit. */
export function TerminalCard({
  output,
  lit,
  box,
}: {
  output: string;
  box: Size;
  lit: readonly number[];
}) {
  const lines = output.split('\n');
  const columns = Math.max(...lines.map((line) => line.length));
  const fitting = Math.min(
    (2 * (box.width - PADDING.x)) / columns,
    (box.height - PADDING.y) / lines.length / LINE_HEIGHT,
  );
  const fontSize = Math.floor(
    Math.max(box.width < 700 ? TYPE.leastUpright : TYPE.least, Math.min(TYPE.most, fitting)),
  );
  return (
    <Card
      as="pre"
      translate="no"
      className="slide-card grow slide-terminal pre-wrap"
      style={{ fontSize, lineHeight: LINE_HEIGHT }}
    >
      {[...lines.entries()].map(([i, line]) => (
        <span
          key={i}
          className={line.startsWith('$ ') ? 'command' : lit.includes(i + 1) ? 'lit' : undefined}
        >
          {line}
          {'\n'}
        </span>
      ))}
    </Card>
  );
}
