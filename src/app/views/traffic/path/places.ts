import type { Point, Rect } from '../../../base/kit/geometry.ts';
import { middleOf, rectAround, rectAt, rectBetween } from '../../../base/kit/geometry.ts';
import { textWidth } from '../../../base/kit/textWidth.ts';
import type { Drawing } from './drawing.ts';
import type { Card } from './layout.ts';
import { pointAt } from './Plan.ts';

/** Returns the plate of the Service and of the address that the client calls. A large one grows to the left. */
export function plateBox({ plan: { plate, large, type }, setting: { service } }: Drawing): Rect {
  if (!large) return plate;
  const title = textWidth(`Service ${service.name}`, type.name);
  const address = textWidth(`${service.by} ${service.address}`, type.text, 'mono');
  const right = plate.x + plate.w;
  const w = Math.min(right - 12, Math.max(plate.w, Math.max(title, address) + 1.4 * plate.h));
  return { ...plate, x: right - w, w };
}

/** Returns the left edge of the user space; a client from outside is to the left of it. */
export function nodeLeft({ plan: { client }, setting }: Drawing): number {
  return setting.client.at === 'outside' ? client.x + client.w + 6 : 1;
}

/** Returns the switch of externalTrafficPolicy, which only a client from outside has. */
export function policyBox({
  plan,
  setting: { client, service },
  cards,
}: Drawing): Rect | undefined {
  if (!plan.large || client.at !== 'outside' || service.by === 'ClusterIP') return undefined;
  return rectAt((cards[0]?.local ? plan.width - 4 : plan.kernel) - 152, 6, 144, 26);
}

/** Returns kube-proxy of the userspace mode. Beside a client from outside, the node's name is above it. */
export function archBox({ plan: { arch }, setting }: Drawing): Rect {
  const lower = setting.client.at === 'outside' ? 12 : 0;
  return { ...arch.box, y: arch.box.y + lower, h: arch.box.h - lower };
}

/** Returns the table of connections. */
export function conntrackBox({ plan: { conntrack }, traits }: Drawing): Rect {
  return traits.relays ? conntrack.named : conntrack.withEntry;
}

export function cardBox({ plan }: Drawing, { place }: Pick<Card, 'place'>): Rect {
  const [along, across] = plan.cardSize;
  const middle = plan.cards[place]!;
  return rectBetween(
    pointAt(plan, plan.card, middle - across / 2),
    pointAt(plan, plan.card + along, middle + across / 2),
  );
}

/** Returns the point of the dial for one of the three exits. */
export function contactAt({ plan: { dial } }: Drawing, place: number): Point {
  const angle = (dial.degrees[place]! * Math.PI) / 180;
  const [x, y] = dial.hub;
  return [
    Math.round(x + dial.radius * Math.cos(angle)),
    Math.round(y + dial.radius * Math.sin(angle)),
  ];
}

/** Returns the height at which a packet leaves the list: at its rule, or below the last. */
export function ladderEnd({ plan, rungs, setting, traits }: Drawing): number {
  const match = rungs.find((r) => r.thin === 0 && r.entry.index === setting.own);
  if (match) return middleOf(match.box)[1];
  const last = rungs.at(-1)?.box ?? { ...plan.ladder.first, h: 0 };
  return last.y + last.h + (traits.relays ? 30 : 6);
}

/** Returns the label REDIRECT of the userspace mode. */
export function redirectAt(d: Drawing): Point {
  return [Math.round((d.plan.spine + d.plan.arch.up) / 2), ladderEnd(d)];
}

/** Returns the map's middle row, which the key that is asked for has to itself. */
export function keyBox({ plan: { map } }: Drawing): Rect {
  const height = (map.h - 32) / 3;
  return rectAt(map.x - 6, map.y + 16 + height, map.w + 12, height);
}

/** Returns the cell of one of the map's four other keys. */
export function cellBox(d: Drawing, nth: number): Rect {
  const { map } = d.plan;
  const [width, { h: height }] = [(map.w - 22) / 2, keyBox(d)];
  const row = nth < 2 ? 0 : 2;
  return rectAt(map.x + 8 + (width + 6) * (nth % 2), map.y + 8 + row * (height + 8), width, height);
}

/** Returns what happens within an eBPF program: both lookups and the pick. */
export function programBox({ plan }: Drawing): Rect {
  const { findTitle, type, translated, large, upright, width, height } = plan;
  const far = pointAt(plan, translated - (large ? 4 : 0), (upright ? width : height) - 6);
  return rectBetween([5, findTitle[1] - type.title], far);
}

/** Returns the entry of the backend map at one of the three exits. */
export function backendCell(d: Drawing, place: number): Rect {
  const at = d.onExit(d.plan.gate[0], place);
  return d.plan.large ? rectAround(at, 52, 32) : rectAround(at, 23);
}

/** Returns the verdict of the rule that stops a packet, beside the point where it ends. */
export function verdictAt(d: Drawing): Point {
  const { upright, translated, dice } = d.plan;
  // The hook's error is too long for that place.
  if (d.failsAtHook) return upright ? d.onExit(translated - 8) : d.onExit(dice + d.plan.die, 2);
  const [x, y] = d.onExit(d.plan.crossing[0]);
  return [x + (d.plan.large ? 76 : 58), y];
}
