import type { Replication } from '../../../../protocol/scenes.ts';
import type { Point } from '../../../base/kit/geometry.ts';
import { TOP_OF_THREE } from '../election/ringLayout.ts';
import { SERVERS_MAX } from './writeBeats.ts';

/** The places of a member, its API server, a client of that server, and its log. */
export interface Seat {
  readonly side: 'top' | 'left' | 'right';
  readonly member: Point;
  /** Many members leave room for two API servers. */
  readonly server?: Point;
  readonly client?: Point;
  /** The left edge of the log, and its middle. */
  readonly log: Point;
  /** The width of the new entry. The two older ones are drawn if it is `CELL`. */
  readonly cell: number;
}

export const CELL = 132;

const WIDE = {
  top: { member: [464, 192], server: [310, 192], client: [114, 192], log: [536, 192] },
  left: { member: [268, 462], server: [114, 462], client: [114, 346], log: [160, 560] },
  right: { member: [660, 462], server: [814, 462], client: [814, 346], log: [552, 560] },
} as const;

const UPRIGHT = {
  top: { member: [300, 280], server: [300, 160], client: [84, 160], log: [372, 280] },
  left: { member: [116, 560], server: [78, 440], client: [78, 300], log: [8, 658] },
  right: { member: [484, 560], server: [522, 440], client: [522, 350], log: [376, 658] },
} as const;

/**
 * Returns the seat of each member. Three keep the corners that they have in an election, so that none
 * seems to move between two scenes. Else the leader needs the top, and the follower that was asked the left.
 */
export function seatsOf(
  { members, leader, asked }: Replication,
  upright: boolean,
): readonly Seat[] {
  const plan = upright ? UPRIGHT : WIDE;
  const wanted =
    members.length === 3 && !upright ? [TOP_OF_THREE] : [leader < 0 ? asked : leader, asked];
  const order = [...new Set([...wanted, ...members.keys()])];
  const [first, last] = upright ? [60, 540] : [268, 820];
  const pitch = (last - first) / (members.length - 2);
  return members.map((_, i): Seat => {
    const n = order.indexOf(i);
    const side = n === 0 ? 'top' : n === 1 ? 'left' : 'right';
    if (n === 0 || members.length <= SERVERS_MAX) return { side, ...plan[side], cell: CELL };
    const x = first + (n - 1) * pitch;
    const cell = Math.min(pitch - 8, 112);
    const { member, log } = plan.left;
    return {
      ...(n === 1 && plan.left),
      side,
      member: [x, member[1]],
      log: [x - cell / 2, log[1] - 16],
      cell,
    };
  });
}
