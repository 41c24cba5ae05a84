import type { ModeTraits, ProxyMode } from './ProxyMode.ts';
import { isProxyMode, MODE_TRAITS, PROXY_MODES } from './ProxyMode.ts';

/**
 * What can bring a connection from a Service to a Pod: kube-proxy in one of its modes, or the eBPF
 * programs of an agent that replaces it. The page calls all of them modes.
 */
export type Dataplane = ProxyMode | 'ebpf';

/** All of them, oldest first. */
export const DATAPLANES: readonly Dataplane[] = [...PROXY_MODES, 'ebpf'];

/** Returns whether a text is the name of one. */
export function isDataplane(name: string): name is Dataplane {
  return name === 'ebpf' || isProxyMode(name);
}

/** How a connection finds its Service and its endpoint. */
export type PathTraits = Pick<
  ModeTraits,
  'relays' | 'listsRules' | 'picksByRules' | 'hasVirtualServers'
>;

/** Returns those traits. Like nftables, the eBPF programs look the Service up and pick at random. */
export function traitsOf(mode: Dataplane): PathTraits {
  return MODE_TRAITS[mode === 'ebpf' ? 'nftables' : mode];
}

/** Returns a table with one value for each. */
export function byDataplane<T>(make: (mode: Dataplane, index: number) => T): Record<Dataplane, T> {
  const entries = DATAPLANES.map((mode, index) => [mode, make(mode, index)]);
  return Object.fromEntries(entries) as Record<Dataplane, T>;
}

/** The programs that write the rules or the maps of a node's Services. */
export const SERVICE_WRITERS: readonly string[] = ['kube-proxy', 'ebpf-agent'];

/** Returns whether a program is one of `SERVICE_WRITERS`. */
export function servesServices(program: string): boolean {
  return SERVICE_WRITERS.includes(program);
}
