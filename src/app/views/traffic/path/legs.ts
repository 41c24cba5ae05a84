import type { PathAttempt } from '../../../../protocol/requestPath.ts';
import type { Point } from '../../../base/kit/geometry.ts';
import { lineThrough, middleOf } from '../../../base/kit/geometry.ts';
import type { Drawing } from './drawing.ts';
import type { Card } from './layout.ts';
import { contactAt, keyBox, ladderEnd } from './places.ts';
import type { Step } from './steps.ts';

/** The way of the packet in one step. */
export interface Leg {
  readonly d: string;
  readonly end: Point;
  /** `steady`: at a constant speed. `swoop`: one jump. `late`: after the mechanism has moved. */
  readonly motion?: 'steady' | 'swoop' | 'late';
}

/** The way of a packet for which no backend is picked. */
const NO_CARD = { slot: 1, exit: 1 };

function leg(points: readonly Point[], motion?: Leg['motion']): Leg {
  return { d: lineThrough(points, 12), end: points.at(-1)!, ...(motion && { motion }) };
}

/** Returns the points that all ways share. */
function stationsOf(d: Drawing) {
  const { spine, border, lane, client, arch } = d.plan;
  const socket = arch.box.y + arch.box.h;
  return {
    client: [spine, client.y + client.h],
    door: [spine, border],
    plate: [spine, lane],
    corner: [spine + 30, ladderEnd(d)],
    accepted: [arch.up, socket],
    dialled: [arch.down, socket],
  } as const satisfies Record<string, Point>;
}

function insideProxy(d: Drawing): readonly Point[] {
  const { accepted, dialled } = stationsOf(d);
  return [accepted, [accepted[0], accepted[1] - 8], [dialled[0], dialled[1] - 8], dialled];
}

/** Returns the point in front of the map's key. */
function beforeKey(d: Drawing): Point {
  const key = keyBox(d);
  return [key.x - d.plan.packet / 2, middleOf(key)[1]];
}

/** Returns the way from the kernel's top to the end of the lookup. */
export function findLeg(d: Drawing): Leg {
  const { spine, border, lane, dial } = d.plan;
  const { door, corner } = stationsOf(d);
  const swoop = ([x, y]: Point, bulge: number): Leg => {
    const curve = `C${bulge},${lane + 70} ${bulge},${y} ${x},${y}`;
    return { d: `M${spine},${border}V${lane + 20}${curve}`, end: [x, y], motion: 'swoop' };
  };
  switch (d.setting.mode) {
    case 'userspace':
      return leg([door, [spine, corner[1]], corner], 'steady');
    case 'iptables':
      return leg([door, [spine, corner[1]]], 'steady');
    case 'ipvs':
      return swoop(dial.hub, spine);
    case 'nftables':
    case 'ebpf':
      return swoop(beforeKey(d), Math.max(spine - 70, 4));
  }
}

/** Returns the way from the list to kube-proxy's port. */
export function climbPoints(d: Drawing): readonly Point[] {
  const { corner, accepted } = stationsOf(d);
  return [corner, [accepted[0], corner[1]], accepted];
}

/** Returns the corners from the end of the lookup through a card's rule to the gate. */
export function toGate(d: Drawing, card: Pick<Card, 'slot' | 'exit'>): readonly Point[] {
  const { plan, setting } = d;
  const [from, to] = plan.crossing;
  const { slot = 1, exit = 1 } = card;
  const out = [d.onExit(from, slot), d.onExit(to, exit)];
  const die = d.onExit(plan.dice, slot);
  switch (setting.mode) {
    case 'ipvs':
      return [plan.dial.hub, contactAt(d, slot), ...out];
    case 'nftables':
    case 'ebpf':
      return [beforeKey(d), ...plan.fromMap, d.onExit(plan.dice), die, ...out];
    case 'userspace':
    case 'iptables': {
      const y = ladderEnd(d);
      const first = d.exits[0]?.slot ?? slot;
      const riser = plan.fromRung(y, plan.exits[first]!);
      return [[plan.spine, y], ...riser, d.onExit(plan.dice, first), die, ...out];
    }
  }
}

/** Returns where a card's wire turns towards it. A straight wire needs no column of its own. */
function bendOf({ plan }: Drawing, { place, exit }: Card): number {
  const isStraight = exit !== undefined && plan.exits[exit] === plan.cards[place];
  return plan.bends[isStraight ? 1 : place]!;
}

/** Returns the corners of a card's wire, from its exit to `end` along the flow. */
export function wireTo(d: Drawing, card: Card, end = d.plan.card): readonly Point[] {
  const bend = bendOf(d, card);
  return [d.onExit(bend, card.exit), d.onCard(bend, card), d.onCard(end, card)];
}

/** Returns the corners from kube-proxy's second connection to a card's wire. */
export function fromProxy(d: Drawing, { exit = 1 }: Card): readonly Point[] {
  return [stationsOf(d).dialled, ...d.plan.fromProxy(d.plan.exits[exit]!)];
}

/** Returns the corners of the lane that passes the mechanism by, from its end to a card's wire. */
export function laneTo(d: Drawing, card: Card): readonly Point[] {
  const { lane, upright, width } = d.plan;
  const bend = bendOf(d, card);
  const side: readonly Point[] = upright
    ? [
        [width - 7, lane],
        [width - 7, bend],
      ]
    : [[bend, lane]];
  return [...side, d.onCard(bend, card)];
}

/** Returns where the packet to a card ends along the flow, by what happens to it. */
function endOf({ plan }: Drawing, { end }: PathAttempt): number {
  if (end === 'egress') return plan.translated;
  if (end === 'rejected' || end === 'dropped' || end === 'lost') return plan.kernel + 10;
  return plan.card - plan.packet / 2 - (end === 'ingress' ? 24 : 14);
}

function toCard(d: Drawing, card: Card, attempt: PathAttempt): readonly Point[] {
  const end = endOf(d, attempt);
  if (d.request!.dials.length > 0) return [...fromProxy(d, card), ...wireTo(d, card, end)];
  const start = d.bypasses ? laneTo(d, card) : [d.onExit(d.plan.translated, card.exit)];
  if (attempt.end === 'egress') return [start[0]!, start[0]!];
  return [...start, ...(d.bypasses ? [d.onCard(end, card)] : wireTo(d, card, end))];
}

function stop(d: Drawing, { end }: PathAttempt): readonly Point[] {
  if (!d.traits.relays) return toGate(d, NO_CARD).slice(0, -1);
  const { border, lane, arch } = d.plan;
  return climbPoints(d).with(2, [arch.up, end === 'refused' ? border : lane + 16]);
}

function back(d: Drawing, card: Card | undefined, attempt: PathAttempt): readonly Point[] {
  const { plate, door, accepted } = stationsOf(d);
  const { lane } = d.plan;
  const home: readonly Point[] = [[accepted[0], lane], plate, door];
  if (card && d.request!.dials.length === 0)
    return [d.onCard(d.plan.card - 20, card), ...laneTo(d, card).toReversed(), plate, door];
  if (card && attempt.end === 'accepted')
    return [...toCard(d, card, attempt).toReversed(), ...insideProxy(d).toReversed(), ...home];
  if (d.indexOf('climb') >= 0) return [accepted, ...home];
  const way = stop(d, attempt);
  // A rejected packet has no entry in conntrack, so its refusal returns the way that it came.
  if (!d.traits.relays) return [...way.toReversed(), [door[0], way[0]![1]], door];
  const [x, y] = way.at(-1)!;
  return [[x, y], [x, lane], plate, door];
}

/** Returns the way of a step's packet; undefined when nothing travels. */
export function legOf(d: Drawing, { kind, attempt }: Step): Leg | undefined {
  const card = d.cardOf(attempt);
  const { client, door, plate, accepted } = stationsOf(d);
  switch (kind) {
    case 'send':
      return leg([client, door]);
    case 'find':
      return findLeg(d);
    case 'climb':
      return leg(climbPoints(d));
    case 'pick':
      if (d.traits.relays) return leg(insideProxy(d));
      return leg(toGate(d, card ?? NO_CARD), 'late');
    case 'dnat':
      return leg(
        [d.plan.crossing[1], d.plan.translated].map((along) => d.onExit(along, card?.exit)),
      );
    case 'track':
      if (!card) return leg([door, plate, [accepted[0], d.plan.lane], accepted]);
      return leg([door, plate, laneTo(d, card)[0]!]);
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
