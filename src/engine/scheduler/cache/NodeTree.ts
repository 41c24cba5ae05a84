import type { Node } from '../../api/core/node/fields.ts';

const BETA = 'failure-domain.beta.kubernetes.io/';
const GA = 'topology.kubernetes.io/';

/**
 * Returns the region and zone of a node as one text.
 * Models: component-helpers node/topology GetZoneKey
 */
export function zoneKey(node: Node): string {
  const labels = node.metadata?.labels ?? {};
  const zone = labels[`${BETA}zone`] ?? labels[`${GA}zone`] ?? '';
  const region = labels[`${BETA}region`] ?? labels[`${GA}region`] ?? '';
  return region === '' && zone === '' ? '' : `${region}:\0:${zone}`;
}

/** The nodes of a zone in the order in which they came. */
export interface Zone {
  /** Zones take turns in this order. */
  readonly order: number;
  readonly names: readonly string[];
}

/** Storage for zones. */
export interface ZoneStore {
  get(zone: string): Zone | undefined;
  set(zone: string, z: Zone): void;
  delete(zone: string): unknown;
  forEach(f: (z: Zone, zone: string) => void): void;
}

/**
 * Nodes by zone, listed round-robin: the first node of each zone, then the second.
 * Models: pkg/scheduler/backend/cache/node_tree.go
 */
export class NodeTree {
  readonly #zones: ZoneStore;

  constructor(zones: ZoneStore) {
    this.#zones = zones;
  }

  /** Returns the zones as they are now, in a store of their own. */
  copyZones(): ZoneStore {
    const copy = new Map<string, Zone>();
    this.#zones.forEach((z, zone) => void copy.set(zone, z));
    return copy;
  }

  /** Appends nodes that are not yet in the tree to their zones. */
  add(nodes: readonly Node[]): void {
    const added = new Map<string, string[]>();
    for (const node of nodes) {
      const zone = zoneKey(node);
      if (!added.has(zone)) added.set(zone, []);
      added.get(zone)!.push(node.metadata?.name ?? '');
    }
    for (const [zone, names] of added) {
      const z = this.#zones.get(zone) ?? { order: this.#nextOrder(), names: [] };
      this.#zones.set(zone, { order: z.order, names: z.names.concat(names) });
    }
  }

  #nextOrder(): number {
    let last = 0;
    this.#zones.forEach((z) => void (last = Math.max(last, z.order)));
    return last + 1;
  }

  remove(zone: string, name: string): void {
    const z = this.#zones.get(zone);
    if (!z) return;
    const names = z.names.filter((n) => n !== name);
    if (names.length > 0) this.#zones.set(zone, { order: z.order, names });
    else this.#zones.delete(zone);
  }

  list(): string[] {
    const zones: Zone[] = [];
    this.#zones.forEach((z) => void zones.push(z));
    zones.sort((a, b) => a.order - b.order);
    const out: string[] = [];
    const longest = Math.max(0, ...zones.map((z) => z.names.length));
    for (let i = 0; i < longest; i++) {
      for (const z of zones) if (i < z.names.length) out.push(z.names[i]!);
    }
    return out;
  }
}
