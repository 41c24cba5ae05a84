import { traitsOf } from '../../../../engine/api/Dataplane.ts';
import type { PathSetting, RequestPath } from '../../../../protocol/requestPath.ts';

/** The card of one backend, or a stack of all that have no card of their own. */
export interface Card {
  /** Indexes in the setting's `backends`. */
  readonly members: readonly number[];
  /** The number on it and on its exit. */
  readonly number: string;
  /** Its place, from 0 to 2. */
  readonly place: number;
  /** All members are on the opened node. */
  readonly local: boolean;
  /** The place of its wire at the gate; undefined when no rule leads to it. */
  readonly exit: number | undefined;
  /** The place of its rule. It differs from `exit` when the rules have another order. */
  readonly slot: number | undefined;
}

/** A card that a rule leads to. */
export type Exit = Card & { readonly exit: number; readonly slot: number };

const CARDS = 3;

/** The places that none to three exits take. */
const EXIT_PLACES = [[], [1], [0, 2], [0, 1, 2]] as const;

/** Returns the backends' indexes in the same order in every mode: the opened node's first, then by address. */
export function fixedOrder({ backends, node }: PathSetting): readonly number[] {
  const keys = backends.map((b) => `${b.node.name === node.name ? 0 : 1} ${b.address}`);
  return [...keys.keys()].sort((a, b) => (keys[a]! < keys[b]! ? -1 : 1));
}

/** Returns the members of each card. A stack comes last. */
function groupsOf(all: readonly number[], setting: PathSetting, request: RequestPath | undefined) {
  if (all.length <= CARDS) return all.map((i) => [i]);
  const { backends, node } = setting;
  const tried = (request ? [request.first, ...request.dials] : []).map((a) => a.backend).reverse();
  const local = [...tried, ...all].find((i) => backends[i]?.node.name === node.name) ?? -1;
  const wanted = new Set([tried[0] ?? -1, local, ...tried, ...all.slice(0, 2)]);
  const single = [...wanted].filter((i) => i >= 0).slice(0, 2);
  const own = all.filter((i) => single.includes(i));
  return [...own.map((i) => [i]), all.filter((i) => !single.includes(i))];
}

export function isStack({ members }: Pick<Card, 'members'>): boolean {
  return members.length > 1;
}

/** Returns the place of a card's first rule among those of the Service. */
export function firstRule({ members }: Pick<Card, 'members'>): number {
  return members.reduce((a, b) => Math.min(a, b));
}

/** Returns three cards at most, in their order. */
export function cardsOf(setting: PathSetting, request?: RequestPath): readonly Card[] {
  const { backends, node } = setting;
  const { relays, listsRules, picksByRules } = traitsOf(setting.mode);
  const order = fixedOrder(setting);
  const groups = groupsOf(order, setting, request);
  // No wire leads on from a rule that stops the packet.
  const isStopped = !relays && request !== undefined && request.first.backend < 0;
  const led = groups.filter((members) => !isStopped && members.some((i) => backends[i]!.eligible));
  const ruleOf = (members: readonly number[]): number =>
    isStack({ members }) && !listsRules ? backends.length : firstRule({ members });
  // Turns have no first one, so only dice keep the order of their rules.
  const ruled = picksByRules ? led.toSorted((a, b) => ruleOf(a) - ruleOf(b)) : led;
  const isLocal = (members: readonly number[]): boolean =>
    members.every((i) => backends[i]!.node.name === node.name);
  const top = groups.some(isLocal) || groups.length === CARDS ? 0 : 1;
  const places = EXIT_PLACES[led.length]!;
  return groups.map((members, i) => ({
    members,
    number: isStack({ members }) ? '…' : String(order.indexOf(members[0]!) + 1),
    place: top + i,
    local: isLocal(members),
    exit: places[led.indexOf(members)],
    slot: places[ruled.indexOf(members)],
  }));
}

/** Returns the cards that rules lead to, in the order of their rules. */
export function exitsOf(cards: readonly Card[]): readonly Exit[] {
  return cards.filter((c): c is Exit => c.exit !== undefined).sort((a, b) => a.slot - b.slot);
}
