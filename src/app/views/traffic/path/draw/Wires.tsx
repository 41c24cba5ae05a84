import type { Drawing } from '../drawing.ts';
import type { Point } from '../geometry.ts';
import {
  CARD,
  CARDS,
  CELL,
  CLIENT_BOTTOM,
  contactAt,
  DOWN,
  HUB,
  LANE,
  lineThrough,
  MIDDLE,
  rungBox,
  rungY,
  SOCKET,
  SPINE,
  swoopTo,
  UP,
} from '../geometry.ts';
import { wireTo } from '../layout.ts';
import { ladderEnd, toExit } from '../legs.ts';
import type { Drawn } from './marks.tsx';

/** Returns the way from the client to the end of the lookup. */
function entranceOf({ setting: { mode, entries } }: Drawing): string {
  const top: Point = [SPINE, CLIENT_BOTTOM];
  if (mode === 'iptables') return lineThrough([top, [SPINE, rungY(entries.length - 1)]]);
  if (mode === 'userspace') return lineThrough([top, [SPINE, MIDDLE], [UP, MIDDLE], [UP, SOCKET]]);
  return lineThrough([top, [SPINE, LANE]]) + swoopTo(mode === 'ipvs' ? HUB : CELL);
}

/** Returns where the wire to an exit leaves the rung, the dial or the cell. */
function startOf(d: Drawing, exit: number): Point {
  if (d.setting.mode === 'ipvs') return contactAt(exit);
  const { x, width } = rungBox(0);
  return d.setting.mode === 'iptables' ? [x + width, ladderEnd(d)] : CELL;
}

/** The ways that a packet can take. */
export function Wires({ d }: Drawn) {
  const proxied = d.setting.mode === 'userspace' && d.setting.service.by !== 'Headless';
  const ways = d.exits.map((card) => {
    const start: readonly Point[] = proxied
      ? [
          [DOWN, SOCKET],
          [DOWN, card.exit],
        ]
      : [startOf(d, card.exit), ...toExit(d, card.exit).slice(1)];
    return lineThrough([...start, ...wireTo(card)]);
  });
  const used = d.cards.filter((card) => card.exit !== undefined);
  // A lane ends where it joins a card's wire.
  const lanes = used.map((card) => {
    if (d.exits.length === 0) return lineThrough(wireTo(card, CARD, LANE));
    if (card.y < LANE) return '';
    if (card.y > card.exit!) return `M${card.bend},${LANE}V${card.exit! + 16}`;
    return lineThrough(wireTo(card, card.bend + 32, LANE));
  });
  const laneEnd = proxied ? UP : Math.max(856, ...used.map((c) => c.bend));
  const remote = used.filter((c) => !c.local);
  const network = remote.map((c) => `M${c.y === CARDS[0] ? 892 : 936},${c.y}H986`).join('');
  return (
    <>
      <path className="rail" d={entranceOf(d) + ways.join('')} />
      <path
        className="rail dotted"
        d={`M${SPINE},${LANE}H${laneEnd}${proxied ? '' : lanes.join('')}`}
      />
      <path className="network" d={network} />
      <path className="network-dots" d={network} />
    </>
  );
}
