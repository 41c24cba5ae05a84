import type { ReactNode } from 'react';
import type { Assignment } from '../../../../protocol/scheduling.ts';
import { PodChip } from '../../../base/draw/cards.tsx';
import type { Point, Rect } from '../../../base/kit/geometry.ts';
import { PendingPod } from './PendingPod.tsx';
import { drawnPod } from './podName.ts';
import type { Board, Card } from './Board.ts';
import type { ShowProps } from './Show.ts';

/** The distance between two chips that have landed, em. */
const PITCH = 2.3;
/** The time within which all Pods of a batch set out, ms. */
const DEPARTURES_MS = 800;

interface FlightProps {
  readonly from: Point;
  readonly card: Card;
  readonly to: Point;
  /** When it sets out, ms; undefined if it has landed before. */
  readonly delay: number | undefined;
  readonly children: ReactNode;
}

/** Moves a Pod along the API line and through the kubelet. */
function Flight({ from, card: { kubelet }, to, delay, children }: FlightProps) {
  const offset = ([x, y]: Point): string => `${x - to[0]}px ${y - to[1]}px`;
  const route = {
    '--start': offset(from),
    '--turn': offset([kubelet[0], from[1]]),
    '--port': offset(kubelet),
    '--delay': `${delay ?? 0}ms`,
  };
  return (
    <span
      className={delay === undefined ? 'sched-flight landed' : 'sched-flight'}
      style={{ left: Math.round(to[0]), top: Math.round(to[1]), ...route }}
    >
      {children}
    </span>
  );
}

/** Returns where the n-th chip lands: in rows from the bottom, and on the last place once they are full. */
function landing(body: Rect, n: number, em: number): Point {
  const pitch = PITCH * em;
  const columns = Math.max(1, Math.floor(body.w / pitch));
  const at = Math.min(n, columns * Math.max(1, Math.floor(body.h / pitch)) - 1);
  const left = body.x + (body.w - columns * pitch) / 2;
  const row = Math.floor(at / columns);
  return [left + ((at % columns) + 0.5) * pitch, body.y + body.h - (row + 0.5) * pitch];
}

/** Returns the Pods that a step shows on their nodes; the first `landed` of them do not move. */
export function arrivals({ show, step }: ShowProps): {
  all: readonly Assignment[];
  landed: number;
} {
  const { explained, flights } = show;
  // The second Pod flies only if no others follow it.
  const landed = flights.length > 0 ? explained.length : 1;
  if (step === 'rest') return { all: [...explained, ...flights], landed };
  return { all: step === 'bind' ? explained.slice(0, 1) : [], landed: 0 };
}

/** The Pods on their way from the slot to their nodes, with the way lit. A Pod alone on its node keeps its card. */
export function Flights(p: ShowProps & { board: Board; from: Point }) {
  const { board, from } = p;
  const { all, landed } = arrivals(p);
  const moving = all.slice(landed);
  const ways = [...new Set(moving.map((a) => a.node))].map((node) => {
    const [x, y] = board.cards.get(node)?.kubelet ?? from;
    return `M${from.join()}H${x}V${y - Math.sign(y - from[1]) * 0.6 * board.em}`;
  });
  const alone = new Set(all.map((a) => a.node)).size === all.length;
  return (
    <div aria-hidden="true">
      <svg className="sched-way">
        <path d={board.way} />
        {ways.length > 0 && <path className="onward" d={ways.join('')} />}
      </svg>
      {all.map(({ pod, node }, i) => {
        const card = board.cards.get(node);
        if (!card) return null;
        const before = all.slice(0, i).filter((a) => a.node === node).length;
        const to = alone ? card.berth : landing(card.body, before, board.em);
        const delay = i < landed ? undefined : ((i - landed) * DEPARTURES_MS) / moving.length;
        return (
          <Flight key={pod.key} {...{ from, card, to, delay }}>
            {alone ? <PendingPod pod={pod} /> : <PodChip pod={drawnPod(pod)} />}
          </Flight>
        );
      })}
    </div>
  );
}
