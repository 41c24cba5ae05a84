import { Globe } from 'lucide-react';
import { lineThrough, type Point } from '../../../base/kit/geometry.ts';
import { lengthOf, partOf } from '../../../base/kit/polyline.ts';
import type { Link } from './Graph.ts';
import type { Line } from './lines.ts';

/** A line in px. One that `isNear` belongs to a chosen card, and one that `isMutual` has a tip at each end. */
export interface DrawnLine extends Line, Pick<Link, 'isSolid' | 'isBlocked'> {
  readonly isNear?: boolean;
  readonly isDrafted?: boolean;
  readonly isMutual?: boolean;
}

/** A later look covers an earlier one where lines share a piece. */
const LOOKS = ['drafted', 'named', 'solid', 'named near', 'solid near'];
/** The length and the half width of a tip, and how far before its end a blocked call has its cross, em. */
const TIP = { length: 0.46, half: 0.25 };
const CROSS_BEFORE = 1.5;

function lookOf({ isSolid, isNear, isDrafted }: DrawnLine): number {
  if (isDrafted && !isNear) return 0;
  return LOOKS.indexOf(`${isSolid ? 'solid' : 'named'}${isNear ? ' near' : ''}`);
}

function tipAt([x, y]: Point, length: number, size: number): string {
  return `M${x} ${y}l${-length} ${-TIP.half * size}v${2 * TIP.half * size}z`;
}

/** Returns the path data of each look, with each piece and each tip once. */
function pathsOf(lines: readonly DrawnLine[], size: number) {
  const [strokes, tips] = [new Map<string, number>(), new Map<string, number>()];
  for (const line of lines.toSorted((a, b) => lookOf(a) - lookOf(b))) {
    const { pieces, isTurned, isMutual } = line;
    const length = TIP.length * size * (isTurned ? -1 : 1);
    for (const piece of pieces) {
      const shown =
        piece === pieces.at(-1) ? partOf(piece, 0, lengthOf(piece) - Math.abs(length) / 2) : piece;
      strokes.set(lineThrough(shown, size / 2), lookOf(line));
    }
    tips.set(tipAt(pieces.at(-1)!.at(-1)!, length, size), lookOf(line));
    if (isMutual) tips.set(tipAt(pieces[0]![0]!, -length, size), lookOf(line));
  }
  const joined = (all: Map<string, number>, look: number): string =>
    [...all].flatMap(([path, own]) => (own === look ? path : [])).join('');
  return LOOKS.map((look, i) => ({ look, stroke: joined(strokes, i), tips: joined(tips, i) }));
}

function Cross({ line, size }: { line: DrawnLine; size: number }) {
  const piece = line.pieces.at(-1)!;
  const [x, y] = partOf(piece, 0, lengthOf(piece) - CROSS_BEFORE * size).at(-1)!;
  return (
    <g className="ov-cross" transform={`translate(${x} ${y}) scale(${size / 24})`}>
      <circle r="10" />
      <path d="M-4 -4l8 8M4 -4l-8 8" />
    </g>
  );
}

interface Props {
  readonly lines: readonly DrawnLine[];
  /** The size of a card's name, px. */
  readonly size: number;
  /** The place of the globe icon that represents the browser. */
  readonly globe?: Point | undefined;
}

/** The calls between cards. The cards' accessible names say the same in words. */
export function CallLines({ lines, size, globe }: Props) {
  return (
    <>
      <svg className="dg-ink ov-lines" style={{ fontSize: size }} aria-hidden="true">
        {pathsOf(lines, size).map(({ look, stroke, tips }) => (
          <g key={look} data-look={look}>
            <path className="ov-line" d={stroke} />
            <path d={tips} />
          </g>
        ))}
        {[...lines.entries()].map(
          ([i, line]) => line.isBlocked && <Cross key={i} {...{ line, size }} />,
        )}
      </svg>
      {globe && (
        <Globe
          className="ov-globe"
          style={{ left: globe[0], top: globe[1], fontSize: size }}
          aria-hidden
        />
      )}
    </>
  );
}
