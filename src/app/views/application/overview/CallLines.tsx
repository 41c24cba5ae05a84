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
  /** Shows the weight of a route's backend, px. */
  readonly width?: number | undefined;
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

interface Ink extends Pick<DrawnLine, 'hue' | 'width'> {
  readonly look: number;
}

/** Returns the path data of each look and color, with each piece and each tip once. What several colors share has none. */
function pathsOf(lines: readonly DrawnLine[], size: number) {
  const [strokes, tips] = [new Map<string, Ink>(), new Map<string, Ink>()];
  for (const line of lines.toSorted((a, b) => lookOf(a) - lookOf(b))) {
    const { pieces, isTurned, isMutual, hue, width } = line;
    const tipSize = size + 2 * (width ?? 0);
    const length = TIP.length * tipSize * (isTurned ? -1 : 1);
    const add = (all: Map<string, Ink>, path: string): void => {
      const isOwn = !all.has(path) || all.get(path)!.hue === hue;
      all.set(path, { look: lookOf(line), hue: isOwn ? hue : undefined, width });
    };
    for (const piece of pieces) {
      const shown =
        piece === pieces.at(-1) ? partOf(piece, 0, lengthOf(piece) - Math.abs(length) / 2) : piece;
      add(strokes, lineThrough(shown, size / 2));
    }
    add(tips, tipAt(pieces.at(-1)!.at(-1)!, length, tipSize));
    if (isMutual) add(tips, tipAt(pieces[0]![0]!, -length, size));
  }
  const nameOf = ({ look, hue, width }: Ink): string => [look, hue, width].join();
  const joined = (all: Map<string, Ink>, name: string): string =>
    [...all].flatMap(([path, ink]) => (nameOf(ink) === name ? path : [])).join('');
  const inks = [...strokes.values(), ...tips.values()].sort((a, b) => a.look - b.look);
  return [...new Map(inks.map((ink) => [nameOf(ink), ink]))].map(([name, ink]) => ({
    name,
    ink,
    stroke: joined(strokes, name),
    tips: joined(tips, name),
  }));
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
        {pathsOf(lines, size).map(({ name, ink: { look, hue, width }, stroke, tips }) => (
          <g key={name} data-look={LOOKS[look]} data-hue={hue}>
            <path
              className="ov-line"
              d={stroke}
              style={width ? { strokeWidth: width, strokeLinecap: 'butt' } : undefined}
            />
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
