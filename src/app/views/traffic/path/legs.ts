import type { PathAttempt } from '../../../../protocol/requestPath.ts';
import type { Drawing } from './drawing.ts';
import type { Point } from './geometry.ts';
import {
  BORDER,
  CARD,
  CELL,
  CLIENT_BOTTOM,
  contactAt,
  DICE,
  DOWN,
  GATE,
  HUB,
  LANE,
  lineThrough,
  MIDDLE,
  RISER,
  rungY,
  SOCKET,
  SPINE,
  STOP,
  swoopTo,
  UP,
} from './geometry.ts';
import type { Card } from './layout.ts';
import { wireTo } from './layout.ts';
import type { Step } from './steps.ts';

/** The way of the packet in one step. */
export interface Leg {
  readonly d: string;
  readonly end: Point;
  /** `steady`: at a constant speed. `swoop`: one jump. `late`: after the mechanism has moved. */
  readonly motion?: 'steady' | 'swoop' | 'late';
}

const DOOR: Point = [SPINE, BORDER];
const PLATE: Point = [SPINE, LANE];
const CORNER: Point = [SPINE + 30, MIDDLE];
const ACCEPTED: Point = [UP, SOCKET];
const DIALLED: Point = [DOWN, SOCKET];
const INSIDE: readonly Point[] = [ACCEPTED, [UP, SOCKET - 12], [DOWN, SOCKET - 12], DIALLED];
const HOME: readonly Point[] = [PLATE, DOOR];

/** Where a packet waits after the translation. */
const TRANSLATED = 816;

/** Where the packet to a card ends, by what happens to it. */
const ENDS: Readonly<Record<PathAttempt['end'], number>> = {
  accepted: CARD - 36,
  refused: CARD - 36,
  unreachable: CARD - 36,
  ingress: CARD - 42,
  egress: TRANSLATED + 8,
  rejected: 961,
  dropped: 961,
  lost: 961,
};

function leg(points: readonly Point[], motion?: Leg['motion']): Leg {
  return { d: lineThrough(points), end: points.at(-1)!, ...(motion && { motion }) };
}

/** Returns the height of the Service's rung, or one below the last rung. */
export function ladderEnd({ setting: { entries, own } }: Drawing): number {
  const row = entries.findIndex((e) => e.index === own);
  return row < 0 ? Math.min(rungY(entries.length - 1) + 30, 511) : rungY(row);
}

/** Returns the corners from the end of the lookup to the height of an exit. */
export function toExit(d: Drawing, exit: number): readonly Point[] {
  const column: readonly Point[] = [[DICE, exit]];
  if (d.setting.mode === 'ipvs') return [HUB, contactAt(exit)];
  if (d.setting.mode === 'nftables') return [CELL, [DICE, MIDDLE], ...column];
  const y = ladderEnd(d);
  const top = d.exits[0]?.exit ?? exit;
  return [[SPINE, y], [RISER, y], [RISER, top], [DICE, top], ...column];
}

function find(d: Drawing): Leg {
  const { mode } = d.setting;
  if (mode === 'userspace') return leg([DOOR, [SPINE, MIDDLE], CORNER], 'steady');
  if (mode === 'iptables') return leg([DOOR, [SPINE, ladderEnd(d)]], 'steady');
  const end = mode === 'ipvs' ? HUB : CELL;
  return { d: swoopTo(end), end, motion: 'swoop' };
}

function beforeGate(d: Drawing, exit: number): Point {
  return [GATE - (d.masquerades ? 56 : 40), exit];
}

/** Returns the point at which a packet leaves the lane towards a card. */
function offLane({ bend, y }: Card): Point {
  return [bend, LANE + Math.sign(y - LANE) * 32];
}

function toCard(d: Drawing, card: Card, { end }: PathAttempt): readonly Point[] {
  const exit = card.exit ?? MIDDLE;
  const wire = wireTo(card, ENDS[end], exit);
  if (d.request!.dials.length > 0) return [DIALLED, [DOWN, exit], ...wire];
  if (d.bypasses) return [offLane(card), ...(end === 'egress' ? [] : wire.slice(1))];
  return [[TRANSLATED, exit], ...(end === 'egress' ? [[ENDS.egress, exit] as const] : wire)];
}

function stop(d: Drawing, { end }: PathAttempt): readonly Point[] {
  if (d.setting.mode !== 'userspace') return [...toExit(d, MIDDLE), STOP];
  return [CORNER, [UP, MIDDLE], [UP, end === 'refused' ? BORDER : 300]];
}

function back(d: Drawing, card: Card | undefined, attempt: PathAttempt): readonly Point[] {
  const fromProxy: readonly Point[] = [[UP, LANE], ...HOME];
  if (card && d.request!.dials.length === 0) {
    return [...wireTo(card, CARD - 20, LANE).toReversed(), ...HOME];
  }
  if (card && attempt.end === 'accepted') {
    return [...toCard(d, card, attempt).toReversed(), ...INSIDE.toReversed(), ...fromProxy];
  }
  if (d.indexOf('climb') >= 0) return [ACCEPTED, ...fromProxy];
  const [x, y] = stop(d, attempt).at(-1)!;
  return [[x, y], [x, LANE], ...HOME];
}

/** Returns the way of a step's packet; undefined when nothing travels. */
export function legOf(d: Drawing, { kind, attempt }: Step): Leg | undefined {
  const card = d.cardOf(attempt);
  const exit = card?.exit ?? MIDDLE;
  switch (kind) {
    case 'send':
      return leg([[SPINE, CLIENT_BOTTOM], DOOR]);
    case 'find':
      return find(d);
    case 'climb':
      return leg([CORNER, [UP, MIDDLE], ACCEPTED]);
    case 'pick':
      if (d.setting.mode === 'userspace') return leg(INSIDE);
      return leg([...toExit(d, exit), beforeGate(d, exit)], 'late');
    case 'dnat':
      return leg([beforeGate(d, exit), [TRANSLATED, exit]]);
    case 'track':
      if (!card) return leg([DOOR, PLATE, [UP, LANE], ACCEPTED]);
      return leg([DOOR, PLATE, [card.bend, LANE], offLane(card)]);
    case 'arrive':
    case 'miss':
      return card && leg(toCard(d, card, attempt));
    case 'bounce':
      return card && leg(toCard(d, card, attempt).toReversed());
    case 'stop':
      return leg(stop(d, attempt));
    case 'reply':
    case 'fail':
      return leg(back(d, card, attempt));
    case 'wait':
      return undefined;
  }
}
