import { memoize } from '../../sim/memoize.ts';

// A Corefile as CoreDNS runs it. Plain data. Zones and names are in lower case and end with a dot.

export interface KubernetesPlugin {
  readonly zones: readonly string[];
  readonly ttl: number;
  /** It answers for `1-2-3-4.NAMESPACE.pod`. */
  readonly hasPods: boolean;
  /** Empty for all. */
  readonly namespaces: readonly string[];
  readonly fallthrough: readonly string[];
}

export interface Upstream {
  readonly ip: string;
  readonly port: number;
}

export interface ForwardPlugin {
  readonly zone: string;
  readonly except: readonly string[];
  readonly upstreams: readonly Upstream[];
  readonly line: number;
}

export interface HostsPlugin {
  readonly path: string;
  readonly zones: readonly string[];
  /** Entries in the format of /etc/hosts. */
  readonly inline: string;
  readonly ttl: number;
  readonly hasReverse: boolean;
  readonly fallthrough: readonly string[];
}

export interface RewriteRule {
  readonly match: string;
  readonly from: string;
  readonly to: string;
  readonly continues: boolean;
  /** The names of the answer become that of the question again, or change by an expression. */
  readonly answer?: 'auto' | readonly [from: string, to: string];
}

export interface CachePlugin {
  readonly zones: readonly string[];
  /** The longest time for each kind of answer in seconds, and the zones where it is not kept. */
  readonly success: { readonly seconds: number; readonly disabled: readonly string[] };
  readonly denial: CachePlugin['success'];
}

/** The plugins of a server block. */
export interface Plugins {
  readonly errors?: true;
  readonly loadbalance?: true;
  readonly loop?: true;
  /** The zones whose queries are logged. */
  readonly log?: readonly string[];
  readonly cache?: CachePlugin;
  readonly rewrite?: readonly RewriteRule[];
  readonly hosts?: HostsPlugin;
  readonly kubernetes?: KubernetesPlugin;
  readonly forward?: readonly ForwardPlugin[];
  /** The interval in µs. */
  readonly reload?: number;
  /** Ports. */
  readonly health?: number;
  readonly ready?: number;
  readonly prometheus?: number;
}

/** One zone on one port. */
export interface DnsServer extends Plugins {
  readonly zone: string;
  readonly port: number;
}

export interface Corefile {
  readonly servers: readonly DnsServer[];
  /** The real plugins and options in it that have no effect here. */
  readonly unmodelled: readonly string[];
}

/** Returns a name in lower case with its final dot. */
export const fullName = memoize((name) => name.toLowerCase().replace(/\.?$/, '.'));

const isInZone = memoize((name) =>
  memoize((zone) => zone === '.' || `.${name}`.endsWith(`.${zone}`)),
);

/** Returns the longest of the zones that contains a full name. */
export function zoneOf(zones: readonly string[], name: string): string | undefined {
  let longest: string | undefined;
  for (const zone of zones)
    if (zone.length > (longest?.length ?? -1) && isInZone(name)(zone)) longest = zone;
  return longest;
}
