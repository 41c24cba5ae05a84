import type { Rect } from '../../../base/kit/geometry.ts';
import { rectAt } from '../../../base/kit/geometry.ts';
import type { Drawing } from './drawing.ts';
import { archBox, conntrackBox } from './places.ts';

/** A part of the picture that opens a sentence on what it is. */
interface TermSpot {
  /** Its texts are `term.<id>` in `path.json`. */
  readonly id: 'writer' | 'proxy' | 'conntrack' | 'table' | 'dnat' | 'snat';
  readonly box: Rect;
}

function gateSpots(d: Drawing): readonly TermSpot[] {
  if (d.exits.length === 0 || d.indexOf('stop') >= 0) return [];
  const { gate, gates, exits } = d.plan;
  const around = (x: number): Rect => rectAt(x - 32, exits[0] - 22, 64, exits[2] - exits[0] + 76);
  if (!d.masquerades) return [{ id: 'dnat', box: around(gate[0]) }];
  return [
    { id: 'dnat', box: around(gates[0][1][0]) },
    { id: 'snat', box: around(gates[1][1][0]) },
  ];
}

/** Returns kube-proxy, the table of connections and the gates of the large picture. */
export function termSpots(d: Drawing): readonly TermSpot[] {
  const { hasVirtualServers, relays } = d.traits;
  const table = { id: hasVirtualServers ? 'table' : 'conntrack', box: conntrackBox(d) } as const;
  if (relays) return [{ id: 'proxy', box: archBox(d) }, table];
  return [{ id: 'writer', box: d.plan.writer }, table, ...gateSpots(d)];
}
