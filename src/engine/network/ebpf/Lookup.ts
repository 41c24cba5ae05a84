import { lineId } from '../kernel/lineId.ts';
import type { HopRule } from '../path/Flight.ts';
import { backendText, slotText } from '../rules/ebpf/mapsText.ts';
import type { Backend, Frontend, ServiceMaps } from '../rules/ebpf/ServiceMaps.ts';
import { backendKey, frontendKey } from '../rules/ebpf/ServiceMaps.ts';

/** The `table` of the maps' entries, in hops and in the ids of lines. */
export const EBPF_TABLE = 'ebpf';

/** What a program has found in the maps for a new connection. Equal lookups are one object. */
export interface Lookup {
  readonly frontend: Frontend;
  /** Undefined if slot 0 counts no backend. */
  readonly backend: Backend | undefined;
  /** The entries that were read: slot 0 and the chosen slot in `services`, and one in `backends`. */
  readonly rules: readonly HopRule[];
  /** The ids of their lines. */
  readonly lines: readonly string[];
}

function read(maps: ServiceMaps, frontend: Frontend, slot: number): Lookup {
  const backend = frontend.backends[slot - 1];
  const entries = (backend ? [0, slot] : [0]).map((index) => ({
    chain: 'services',
    index,
    key: `${frontendKey(frontend)} ${index}`,
    text: slotText(frontend, index, maps),
  }));
  if (backend) {
    const key = backendKey(backend, frontend.protocol);
    const text = backendText(key, maps);
    entries.push({ chain: 'backends', index: maps.backendIds[key]!, key, text });
  }
  return {
    frontend,
    backend,
    rules: entries.map(({ chain, index, text }) => ({ table: EBPF_TABLE, chain, index, text })),
    lines: entries.map(({ chain, key }) => lineId(EBPF_TABLE, chain, key)),
  };
}

const known = new WeakMap<ServiceMaps, Map<Frontend, Lookup[]>>();

/** Returns the lookup that ends at a slot; 0 for one that finds no backend. */
export function lookupOf(maps: ServiceMaps, frontend: Frontend, slot: number): Lookup {
  let ofMaps = known.get(maps);
  if (!ofMaps) known.set(maps, (ofMaps = new Map()));
  let slots = ofMaps.get(frontend);
  if (!slots) ofMaps.set(frontend, (slots = []));
  return (slots[slot] ??= read(maps, frontend, slot));
}
