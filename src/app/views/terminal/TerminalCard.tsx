import { Card } from '../../base/kit/Card.tsx';
import { useFit } from '../../base/draw/useFit.ts';
import type { DrawingProps } from '../../base/picture/PictureEntry.ts';

/** The card's padding, px. */
const PADDING = { x: 54, y: 42 };
/** An output that is too long for the least size scrolls, px. */
const TYPE = { least: 12, most: 30 };
/** The characters at which lines may wrap. */
const COLUMNS = [Infinity, 112, 96, 80, 64, 48];
const LINE_HEIGHT = 1.4;

/** A command starts at a prompt, and a backslash continues it on the next line. */
function isCommand(lines: readonly string[], index: number): boolean {
  let first = index;
  while (lines[first - 1]?.endsWith('\\')) first--;
  return lines[first]!.startsWith('$ ');
}

/** Commands and what they printed, as large as they fit. */
export function TerminalCard({
  facts: output,
  picture: { lines: lit },
  box,
}: Pick<DrawingProps<string, { lines: readonly number[] }>, 'facts' | 'picture' | 'box'>) {
  const lines = output.split('\n');
  const longest = Math.max(1, ...lines.map((line) => line.length));
  const layouts = COLUMNS.map((most) => ({
    width: Math.min(longest, most) / 2,
    height:
      LINE_HEIGHT * lines.reduce((sum, { length }) => sum + (Math.ceil(length / most) || 1), 0),
    smallestText: 1,
    scaleMax: TYPE.most,
  }));
  const room = { width: box.width - PADDING.x, height: box.height - PADDING.y };
  const fontSize = Math.max(TYPE.least, Math.floor(useFit(room, layouts).scale));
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
          className={isCommand(lines, i) ? 'command' : lit.includes(i + 1) ? 'lit' : undefined}
        >
          {line}
          {'\n'}
        </span>
      ))}
    </Card>
  );
}
