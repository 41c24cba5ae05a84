import type { Drawing } from './drawing.ts';
import type { Box } from './geometry.ts';
import { boxAround, EXITS, GATE, LANE, SOCKET } from './geometry.ts';

/** A part of the picture that opens a sentence on what it is. */
interface TermSpot {
  /** Its texts are `term.<id>` in `path.json`. */
  readonly id: 'writer' | 'proxy' | 'conntrack' | 'table' | 'dnat' | 'snat';
  readonly box: Box;
}

function gateBox(x: number, width: number): Box {
  return { x, y: EXITS[0] - 22, width, height: EXITS[2] - EXITS[0] + 76 };
}

function gateSpots(d: Drawing): readonly TermSpot[] {
  if (d.exits.length === 0 || d.indexOf('stop') >= 0) return [];
  if (!d.masquerades) return [{ id: 'dnat', box: gateBox(GATE - 32, 64) }];
  return [
    { id: 'dnat', box: gateBox(GATE - 74, 69) },
    { id: 'snat', box: gateBox(GATE - 5, 58) },
  ];
}

/** Returns kube-proxy, the table of connections and the gates of a picture. */
export function termSpots(d: Drawing): readonly TermSpot[] {
  const { mode } = d.setting;
  if (mode === 'userspace') {
    return [
      { id: 'proxy', box: { x: 428, y: 48, width: 360, height: SOCKET - 48 } },
      { id: 'conntrack', box: boxAround([412, LANE], 112, 32) },
    ];
  }
  return [
    { id: 'writer', box: boxAround([486, 84], 164, 60) },
    { id: mode === 'ipvs' ? 'table' : 'conntrack', box: boxAround([704, LANE], 308, 56) },
    ...gateSpots(d),
  ];
}
