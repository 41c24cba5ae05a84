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
  /** Its caller's color, by which it is followed through crossings. */
  readonly hue?: number | undefined;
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

interface Ink {
  readonly look: number;
  readonly hue: number | undefined;
}

/** Returns the path data of each look and color, with each piece and each tip once. What several colors share has none. */
function pathsOf(lines: readonly DrawnLine[], size: number) {
  const [strokes, tips] = [new Map<string, Ink>(), new Map<string, Ink>()];
  for (const line of lines.toSorted((a, b) => lookOf(a) - lookOf(b))) {
    const { pieces, isTurned, isMutual, hue } = line;
    const length = TIP.length * size * (isTurned ? -1 : 1);
    const add = (all: Map<string, Ink>, path: string): void => {
      const isOwn = !all.has(path) || all.get(path)!.hue === hue;
      all.set(path, { look: lookOf(line), hue: isOwn ? hue : undefined });
    };
    for (const piece of pieces) {
      const shown =
        piece === pieces.at(-1) ? partOf(piece, 0, lengthOf(piece) - Math.abs(length) / 2) : piece;
      add(strokes, lineThrough(shown, size / 2));
    }
    add(tips, tipAt(pieces.at(-1)!.at(-1)!, length, size));
    if (isMutual) add(tips, tipAt(pieces[0]![0]!, -length, size));
  }
  const hues = [...new Set([...lines.map(({ hue }) => hue), undefined])];
  const joined = (all: Map<string, Ink>, { look, hue }: Ink): string =>
    [...all].flatMap(([path, own]) => (own.look === look && own.hue === hue ? path : [])).join('');
  return LOOKS.flatMap((name, look) =>
    hues.map((hue) => {
      const ink = { look, hue };
      return { look: name, hue, stroke: joined(strokes, ink), tips: joined(tips, ink) };
    }),
  ).filter((one) => one.stroke || one.tips);
}

function Cross({ line, size }: { line: DrawnLine; size: number }) {
  const way = line.pieces.flat();
  const [x, y] = partOf(way, 0, lengthOf(way) - CROSS_BEFORE * size).at(-1)!;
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
        {pathsOf(lines, size).map(({ look, hue, stroke, tips }) => (
          <g key={`${look} ${hue}`} data-look={look} data-hue={hue}>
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
