import { rectAround } from '../../../base/kit/geometry.ts';
import { At, Box, Line, Note, Sign, Text } from '../../../base/draw/shapes.tsx';
import type { MarkName } from '../../../base/kit/marks.ts';

/** A member's seat in a count. */
export interface Vote {
  readonly counts: boolean;
  readonly mark?: MarkName | undefined;
  /** What stands in a seat without a mark, and below any seat. */
  readonly word?: string | undefined;
  readonly name?: string | undefined;
}

interface Props {
  /** Those that count come first. */
  readonly votes: readonly Vote[];
  readonly quorum: number;
  /** The distance between two seats. */
  readonly pitch: number;
  /** The colour of the bracket below the seats that make a majority. */
  readonly tone: string;
}

/** The share of the pitch that a seat takes, and the gap after the majority. */
const SEAT = 0.89;
const GAP = 0.13;

/** Draws a row of seats, which stand on the origin. */
export function Votes({ votes, quorum, pitch, tone }: Props) {
  const size = pitch * SEAT;
  const [below, tick] = votes[0]?.name ? [44, 10] : [3, 5];
  return (
    <>
      {[...votes.entries()].map(([n, { counts, mark, word, name }]) => (
        <At key={n} at={[(n + (n < quorum ? 0 : GAP)) * pitch + size / 2, -size / 2]}>
          <Box
            rect={rectAround([0, 0], size)}
            round={size / 7}
            {...(counts
              ? { fill: 'raft 16', tone: 'raft', width: 3 }
              : { tone: 'line-3', dashed: true })}
          />
          {mark && <Sign name={mark} at={[0, 0]} size={size * 0.6} />}
          {word && (
            <Note at={[0, 0]} align="middle" size={22} tone="ink-3" max={size - 6} whole>
              {word}
            </Note>
          )}
          {name && (
            <Text
              at={[0, size / 2 + 22]}
              align="middle"
              size={Math.min(22, pitch * 0.42)}
              max={pitch - 4}
              tone={counts ? 'ink-1' : 'ink-3'}
            >
              {name}
            </Text>
          )}
        </At>
      ))}
      <Line
        path={`M0 ${below}v${tick}h${(quorum - 1) * pitch + size}v${-tick}`}
        tone={tone}
        width={3}
      />
    </>
  );
}
