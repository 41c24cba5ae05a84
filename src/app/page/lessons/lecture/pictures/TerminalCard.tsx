import { Card } from '../../../../base/kit/Card.tsx';

/** The card's inner size, and the greatest and least size of its type, px. */
const ROOM = { width: 1130, height: 410 };
const TYPE = { most: 30, least: 16 };
const LINE_HEIGHT = 1.4;

/** Commands and what they printed, as large as they fit. */
export function TerminalCard({ output, lit }: { output: string; lit: readonly number[] }) {
  const lines = output.split('\n');
  const columns = Math.max(...lines.map((line) => line.length));
  const fitting = Math.min((2 * ROOM.width) / columns, ROOM.height / lines.length / LINE_HEIGHT);
  const fontSize = Math.floor(Math.max(TYPE.least, Math.min(TYPE.most, fitting)));
  return (
    <Card
      as="pre"
      className="slide-card slide-terminal pre-wrap"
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
