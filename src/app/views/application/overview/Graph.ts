import type { AppNamespace, AppWorkload } from '../../../../protocol/application.ts';
import { objectOfRow } from '../../../../protocol/gateways.ts';
import { groupedBy } from '../../../../engine/sim/groupedBy.ts';
import { namespaceInKey, namespaceKey } from '../diagram/layout/keys.ts';
import { withoutGate } from '../Places.ts';

/** One box of the overview. */
export interface Card {
  /** The key of its object. */
  readonly key: string;
  readonly name: string;
  /** `missing` is a name without a Service. A `namespace`, a `release` and the `rest` are folded cards. */
  readonly form: 'workload' | 'entrance' | 'service' | 'missing' | 'namespace' | 'release' | 'rest';
  /** The keys of the other objects that it represents, such as Pods, routes and ConfigMaps. */
  readonly parts: readonly string[];
  readonly workload?: AppWorkload;
  /** Set for a folded card. */
  readonly totals?: AppNamespace['totals'];
}

/** A card, or up to three that are behind the same Service. Calls arrive at its disc. */
export interface Stack {
  /** The key of its first card. */
  readonly id: string;
  /** Its Namespace; '' for one that is folded. */
  readonly region: string;
  readonly cards: readonly Card[];
  /** The keys of the Services of its disc. */
  readonly services: readonly string[];
}

/** A call, a route or the browser's way in. */
export interface Call {
  readonly from: string;
  readonly to: string;
  /** It was observed, or a rule leads there. Otherwise it is only named. */
  readonly isSolid: boolean;
  readonly isBlocked?: boolean;
  /** The variable or the file that names it. */
  readonly namedIn?: string;
}

/** The calls from one card or the browser to one stack. */
export interface Link extends Call {
  readonly id: string;
  /** The first of them, with the keys of its objects. */
  readonly call: Call;
}

/** Where an object is drawn. */
export interface Home {
  readonly card: Card;
  readonly stack: Stack;
}

/** The cards of an application and the calls between them, for all states that share a layout. */
export class Graph {
  readonly stacks: readonly Stack[];
  readonly calls: readonly Call[];
  readonly links: readonly Link[];
  readonly #homes = new Map<string, Home>();
  readonly #namesakes: ReadonlyMap<string, readonly Card[]>;

  constructor(stacks: readonly Stack[], calls: readonly Call[]) {
    const homes = stacks.flatMap((stack) => stack.cards.map((card) => ({ card, stack })));
    for (const home of homes) this.#homes.set(home.card.key, home);
    for (const home of homes)
      for (const key of [...home.stack.services, ...home.card.parts])
        if (!this.#homes.has(key)) this.#homes.set(key, home);
    this.stacks = stacks;
    this.#namesakes = groupedBy(this.cards, ({ name }) => name);
    this.calls = calls;
    this.links = this.linksOf(calls);
  }

  get cards(): Card[] {
    return this.stacks.flatMap(({ cards }) => cards);
  }

  /** Returns the card that shows an object, a Pod, a rule or a gate. What several share is at the first. */
  homeOf(key: string): Home | undefined {
    const own = this.#homes.get(objectOfRow(withoutGate(key)));
    return own ?? this.#homes.get(namespaceKey(namespaceInKey(withoutGate(key))));
  }

  /** Returns a card's name for a list: `data/redis` if another Namespace has one of that name too. */
  nameOf({ key, name, totals }: Card): string {
    const namespace = namespaceInKey(key);
    const isForeign = (other: Card) => !other.totals && namespaceInKey(other.key) !== namespace;
    return !totals && this.#namesakes.get(name)!.some(isForeign) ? `${namespace}/${name}` : name;
  }

  /** Returns the links for the calls of one state. */
  linksOf(calls: readonly Call[]): Link[] {
    const links = new Map<string, Link>();
    for (const call of calls) {
      const [caller, called] = [this.homeOf(call.from), this.homeOf(call.to)];
      if (!called || caller?.stack === called.stack || (!caller && call.from.includes('/')))
        continue;
      const [from, to] = [caller?.card.key ?? call.from, called.stack.id];
      const id = `${from}>${to}`;
      const first = links.get(id) ?? { ...call, id, from, to, call };
      const isBlocked = first.isBlocked === true || call.isBlocked === true;
      links.set(id, { ...first, isSolid: first.isSolid || call.isSolid, isBlocked });
    }
    return [...links.values()];
  }
}
