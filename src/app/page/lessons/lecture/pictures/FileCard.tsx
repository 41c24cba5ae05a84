import { Card } from '../../../../base/kit/Card.tsx';
import { YamlLine } from '../../../../base/kit/YamlLine.tsx';
import type { Remarks } from './Remarks.ts';

const LINES_SHOWN = 12;

/** Characters that fit into a card beside the map. */
const BESIDE_MAP_MAX = 33;

/** Returns the lines of a file that are in view, with the number of the first: as many lit ones as fit. */
function linesInView(text: string, lit: readonly number[]) {
  const all = text.trimEnd().split('\n');
  const last = Math.min(all.length, Math.max(LINES_SHOWN, ...lit));
  const first = Math.max(1, Math.min(last - LINES_SHOWN + 1, ...lit));
  return { first, lines: all.slice(first - 1, first - 1 + LINES_SHOWN), count: all.length };
}

/** Returns whether the map has room beside a file. */
export function leavesRoom(text: string, lit: readonly number[]): boolean {
  return linesInView(text, lit).lines.every((line) => line.length <= BESIDE_MAP_MAX);
}

interface Props {
  readonly name: string;
  readonly text: string;
  /** Numbers of the lit lines, from 1. */
  readonly lit: readonly number[];
  readonly remarks: Remarks;
}

/** Some lines of a manifest at the size of a lecture. */
export function FileCard({ name, text, lit, remarks }: Props) {
  const { first, lines, count } = linesInView(text, lit);
  return (
    <Card as="figure" className="slide-card slide-file">
      <figcaption>
        {name}.yaml
        {count > lines.length && (
          <small>
            {first}–{first + lines.length - 1} / {count}
          </small>
        )}
      </figcaption>
      <pre>
        {[...lines.entries()].map(([i, text]) => (
          <span key={i} className={lit.includes(first + i) ? 'lit' : undefined}>
            <YamlLine text={text} />
            {remarks.has(String(first + i)) && <em>{remarks.get(String(first + i))}</em>}
            {'\n'}
          </span>
        ))}
      </pre>
    </Card>
  );
}
