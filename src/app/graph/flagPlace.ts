import type { Layout } from './layout.ts';
import type { Route } from './route.ts';
import { along } from './route.ts';

/** Distances of a flag's middle from the ends of a line, where a client and the line's name are. */
const FROM_CLIENT = 64;
const FROM_NAME = { api: 90, raft: 90, data: 140 } as const;

/** The middle of a flag on a line, or the middle of its right edge in the head of a card. */
export interface FlagPlace {
  readonly on: 'line' | 'card';
  readonly x: number;
  readonly y: number;
}

/**
 * Places the flag of a hop where no name is: on the trunk that its route takes, or over the address
 * of `machine` when the route takes none.
 */
export function flagPlace(l: Layout, r: Route, machine: string): FlagPlace {
  const trunks = [l, ...l.rows].map((row) => (r.kind === 'data' ? row.dataY : row.apiY));
  const trunk = r.points.find(([, y]) => trunks.includes(y))?.[1];
  const p = l.places.get(machine);
  if (trunk === undefined && p && (p.controlPlane || l.level === 'card')) {
    return {
      on: 'card',
      x: p.x + p.w - 4,
      y: p.y + (p.controlPlane ? 16 : 25) - (p.brief ? 3 : 0),
    };
  }
  const x = Math.max(
    l.trunkX0 + FROM_CLIENT,
    Math.min(along(r, 0.5)[0], l.trunkX1 - FROM_NAME[r.kind]),
  );
  return { on: 'line', x, y: trunk ?? l.rows[p?.row ?? 0]?.apiY ?? l.apiY };
}
