import { Card } from '../../base/kit/Card.tsx';
import { useFit } from '../../base/draw/useFit.ts';
import type { DrawingProps } from '../../base/picture/PictureEntry.ts';

/** The card's padding, px. */
const PADDING = { x: 54, y: 42 };
/** An output that is too long for the least size scrolls, px. */
const TYPE = { least: 12, wrapped: 28, most: 30, alone: 42 };
/** The characters at which lines may wrap. */
const COLUMNS = [112, 96, 80, 64, 48];
/** Lines wrap between words, so they fill only this share of a row. */
const FILLED = 0.85;
const LINE_HEIGHT = 1.4;

/** A command starts at a prompt, and a backslash or an operator continues it on the next line. */
function isCommand(lines: readonly string[], index: number): boolean {
  let first = index;
  while (!lines[first]!.startsWith('$ ') && /(\\|&&|\|)$/.test(lines[first - 1] ?? '')) first--;
  return lines[first]!.startsWith('$ ');
}

/** Commands and what they printed, as large as they fit. */
export function TerminalCard({
  facts: output,
  picture: { lines: lit },
  place: { box },
  isAlone,
}: Pick<
  DrawingProps<string, { lines: readonly number[] }>,
  'facts' | 'picture' | 'place' | 'isAlone'
>) {
  const lines = output.split('\n');
  const longest = Math.max(1, ...lines.map((line) => line.length));
  const inner = { width: box.width - PADDING.x, height: box.height - PADDING.y };
  const layoutOf = (columns: number, most: number) => {
    const rowsOf = ({ length }: string) =>
      length > columns ? Math.ceil(length / columns / FILLED) : 1;
    const width = Math.min(longest, columns) / 2;
    const height = LINE_HEIGHT * lines.reduce((sum, line) => sum + rowsOf(line), 0);
    const scaleMax = Math.min(most, inner.width / width, inner.height / height);
    return { width, height, smallestText: 1, scaleMax };
  };
  const wrapped = COLUMNS.map((columns) => layoutOf(columns, TYPE.wrapped));
  const layouts = [
    layoutOf(Infinity, isAlone ? TYPE.alone : TYPE.most),
    // If lines wrap anyway, a slide spends its height on larger type.
    ...(isAlone ? wrapped.toSorted((a, b) => b.scaleMax - a.scaleMax) : wrapped),
  ];
  const fontSize = Math.max(TYPE.least, Math.floor(useFit(inner, layouts).scale));
  return (
    <Card
      as="pre"
      translate="no"
      className="slide-card grow slide-terminal pre-wrap"
      data-alone={isAlone || undefined}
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
