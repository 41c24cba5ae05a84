import { Card } from '../../base/kit/Card.tsx';
import { YamlLine } from '../../base/kit/YamlLine.tsx';
import type { Remarks } from '../../base/picture/Remarks.ts';

const LINES_SHOWN = 12;

/** The lines of a card above the map, and its height with the gap below it, px. */
export const EXCERPT = { lines: 4, height: 118 };

/** Characters that fit into a card beside the map. */
const BESIDE_MAP_MAX = 33;

/** Returns the lines of a file that are in view, with the number of the first: as many lit ones as fit. */
function linesInView(text: string, lit: readonly number[], most = LINES_SHOWN) {
  const all = text.trimEnd().split('\n');
  const last = Math.min(all.length, Math.max(most, ...lit));
  const first = Math.max(1, Math.min(last - most + 1, ...lit));
  return { first, lines: all.slice(first - 1, first - 1 + most), count: all.length };
}

/** Returns whether the map has space beside a file. */
export function leavesSpace(text: string, lit: readonly number[]): boolean {
  return linesInView(text, lit).lines.every((line) => line.length <= BESIDE_MAP_MAX);
}

/** Returns whether an excerpt has space for all highlighted lines. */
export function fitsExcerpt(lit: readonly number[]): boolean {
  return lit.length > 0 && Math.max(...lit) - Math.min(...lit) < EXCERPT.lines;
}

interface Props {
  readonly name: string;
  readonly text: string;
  /** Numbers of the lit lines, from 1. */
  readonly lit: readonly number[];
  readonly remarks: Remarks;
  readonly isExcerpt?: boolean;
}

/** Some lines of a manifest at the size of a lecture. */
export function FileCard({ name, text, lit, remarks, isExcerpt }: Props) {
  const { first, lines, count } = linesInView(text, lit, isExcerpt ? EXCERPT.lines : LINES_SHOWN);
  return (
    <Card as="figure" className="slide-card grow slide-file" data-excerpt={isExcerpt || undefined}>
      <figcaption className="flex-spread">
        {name.includes('.') ? name : `${name}.yaml`}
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
            {remarks.has(String(first + i)) && (
              <em translate="yes">{remarks.get(String(first + i))}</em>
            )}
            {'\n'}
          </span>
        ))}
      </pre>
    </Card>
  );
}
