import type { PathSetting, RequestPath } from '../../../../protocol/requestPath.ts';
import type { Point } from './geometry.ts';
import { CARD, CARDS, EXITS, LANE } from './geometry.ts';

/** The card of one backend, or a stack of all that have no card of their own. */
export interface Card {
  /** Indexes in the setting's `backends`. */
  readonly members: readonly number[];
  readonly y: number;
  /** All members are on the opened node. */
  readonly local: boolean;
  /** The height at which its wire leaves the mechanism; undefined when no rule leads to it. */
  readonly exit: number | undefined;
  /** Where its wire turns towards it. */
  readonly bend: number;
}

/** A card that a rule leads to. */
export type Exit = Card & { readonly exit: number };

const BENDS = [872, 906, 889] as const;

/** The places that none to three exits take. */
const EXIT_PLACES = [[], [1], [0, 2], [0, 1, 2]] as const;

/** Returns the members of each card: a stack comes last, the others are in the rules' order. */
function groupsOf({ backends, node }: PathSetting, request: RequestPath | undefined) {
  const all = [...backends.keys()];
  if (all.length <= CARDS.length) return all.map((i) => [i]);
  const tried = (request ? [request.first, ...request.dials] : []).map((a) => a.backend).reverse();
  const local = [...tried, ...all].find((i) => backends[i]?.node.name === node.name) ?? -1;
  const wanted = new Set([tried[0] ?? -1, local, ...tried, 0, 1]);
  const single = [...wanted].filter((i) => i >= 0).slice(0, 2);
  single.sort((a, b) => a - b);
  return [...single.map((i) => [i]), all.filter((i) => !single.includes(i))];
}

/** Returns three cards at most, from the top: those on the opened node come first. */
export function cardsOf(setting: PathSetting, request?: RequestPath): readonly Card[] {
  const { backends, node } = setting;
  const groups = groupsOf(setting, request);
  const led = groups.filter((members) => members.some((i) => backends[i]!.eligible));
  const isLocal = (members: readonly number[]): boolean =>
    members.every((i) => backends[i]!.node.name === node.name);
  const top = groups.some(isLocal) || groups.length === CARDS.length ? 0 : 1;
  return groups
    .toSorted((a, b) => Number(isLocal(b)) - Number(isLocal(a)))
    .map((members, i) => {
      const place = EXIT_PLACES[led.length]![led.indexOf(members)];
      const exit = place === undefined ? undefined : EXITS[place];
      const y = CARDS[top + i]!;
      // A straight wire needs no column of its own.
      return { members, y, local: isLocal(members), exit, bend: BENDS[y === exit ? 1 : top + i]! };
    });
}

/** Returns the cards that rules lead to, in the order of their exits. */
export function exitsOf(cards: readonly Card[]): readonly Exit[] {
  return cards.filter((c): c is Exit => c.exit !== undefined).sort((a, b) => a.exit - b.exit);
}

export function isStack(card: Card): boolean {
  return card.members.length > 1;
}

/** Returns the number on a card and on its exit. */
export function numberOf(card: Card): string {
  return isStack(card) ? '…' : String(card.members[0]! + 1);
}

/** Returns the corners of a card's wire, from the height `from` to `end`. */
export function wireTo({ bend, y, exit }: Card, end = CARD, from = exit ?? LANE): readonly Point[] {
  return [
    [bend, from],
    [bend, y],
    [end, y],
  ];
}
