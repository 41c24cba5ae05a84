import type { Rect } from '../../../base/kit/geometry.ts';
import { rectAt } from '../../../base/kit/geometry.ts';
import type { Drawing } from './drawing.ts';
import { archBox, conntrackBox } from './places.ts';

/** A part of the picture that opens a sentence on what it is. */
interface TermSpot {
  /** Its texts are `term.<id>` in `path.json`. */
  readonly id:
    | ('writer' | 'proxy' | 'conntrack' | 'table' | 'dnat' | 'snat')
    | ('agent' | 'hook' | 'tc' | 'tcTable' | 'podToPod');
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

function ebpfSpots(d: Drawing): readonly TermSpot[] {
  const { writer, lookup } = d.plan;
  return [
    { id: 'agent', box: writer },
    { id: d.hooks ? 'podToPod' : 'tcTable', box: conntrackBox(d) },
    { id: d.hooks ? 'hook' : 'tc', box: rectAt(12, lookup[1] - 16, 136, 70) },
  ];
}

/** Returns kube-proxy, the table of connections and the gates of the large picture. */
export function termSpots(d: Drawing): readonly TermSpot[] {
  if (d.setting.mode === 'ebpf') return ebpfSpots(d);
  const { hasVirtualServers, relays } = d.traits;
  const table = { id: hasVirtualServers ? 'table' : 'conntrack', box: conntrackBox(d) } as const;
  if (relays) return [{ id: 'proxy', box: archBox(d) }, table];
  return [{ id: 'writer', box: d.plan.writer }, table, ...gateSpots(d)];
}
