import type { Node } from '../../api/core/node/fields.ts';
import type { Endpoint } from '../../api/discovery/endpointslice/fields.ts';
import { milliValue } from '../../api/quantity.ts';
import { identityOf } from './endpoints.ts';

/** Maximum overload of an endpoint, relative to its fair share of traffic. */
const OVERLOAD = 0.2;

const ZONE = 'topology.kubernetes.io/zone';
const CONTROL_PLANE = ['node-role.kubernetes.io/control-plane', 'node-role.kubernetes.io/master'];

/**
 * The zone hint of each ready endpoint, by `identityOf`; `why` is set when hints are impossible.
 */
export interface ZoneHints {
  readonly zones: ReadonlyMap<string, string>;
  readonly why?: string;
}

interface Share {
  readonly minimum: number;
  readonly maximum: number;
  readonly desired: number;
}

function none(why: string): ZoneHints {
  return { zones: new Map(), why };
}

function isReady(n: Node): boolean {
  return n.status?.conditions?.find((c) => c.type === 'Ready')?.status === 'True';
}

/** Returns each zone's share of the cluster's CPU; undefined when a node lacks the data. */
function cpuByZone(nodes: readonly Node[]): ReadonlyMap<string, number> | undefined {
  const cpu = new Map<string, number>();
  let total = 0;
  for (const n of nodes) {
    const labels = n.metadata?.labels ?? {};
    if (CONTROL_PLANE.some((l) => labels[l] !== undefined) || !isReady(n)) continue;
    const own = milliValue(n.status?.allocatable?.['cpu'] ?? '0');
    const zone = labels[ZONE] ?? '';
    if (zone === '' || own === 0) return undefined;
    cpu.set(zone, (cpu.get(zone) ?? 0) + own);
    total += own;
  }
  if (cpu.size < 2) return undefined;
  const zones = [...cpu].sort(([x], [y]) => (x < y ? -1 : 1));
  return new Map(zones.map(([zone, own]) => [zone, own / total]));
}

/** Returns each zone's target number of endpoints; undefined when one would be overloaded. */
function sharesOf(
  parts: ReadonlyMap<string, number>,
  n: number,
): ReadonlyMap<string, Share> | undefined {
  const minima = [...parts].map(([zone, part]) => {
    const minimum = Math.ceil(part * n * (1 / (1 + OVERLOAD)));
    return { zone, minimum, desired: Math.max(part * n, minimum) };
  });
  const rest = n - minima.reduce((sum, x) => sum + x.minimum, 0);
  if (rest < 0) return undefined;
  return new Map(minima.map(({ zone, ...x }) => [zone, { ...x, maximum: x.minimum + rest }]));
}

function count(zones: Iterable<string>): Map<string, number> {
  const counts = new Map<string, number>();
  for (const z of zones) counts.set(z, (counts.get(z) ?? 0) + 1);
  return counts;
}

/** Hints that were given stay as long as no zone has too few or too many endpoints. */
function kept(
  ready: readonly Endpoint[],
  before: readonly Endpoint[],
  shares: ReadonlyMap<string, Share>,
): ReadonlyMap<string, string> | undefined {
  const old = new Map(before.map((e) => [identityOf(e), e]));
  const zones = new Map<string, string>();
  for (const e of ready) {
    const id = identityOf(e);
    const zone = old.get(id)?.hints?.forZones?.[0]?.name;
    if (zone === undefined || !shares.has(zone)) return undefined;
    zones.set(id, zone);
  }
  const counts = count(zones.values());
  const holds = [...shares].every(([zone, { minimum, maximum }]) => {
    const has = counts.get(zone) ?? 0;
    return has >= minimum && has <= maximum;
  });
  return holds ? zones : undefined;
}

/** Returns the zone with the largest count, and that count. */
function most(all: ReadonlyMap<string, number>): readonly [zone: string, n: number] {
  let best: readonly [string, number] = ['', 0];
  for (const [zone, n] of all) if (n > best[1]) best = [zone, n];
  return best;
}

/** Returns how many endpoints each zone gives or receives. Models: getGivingAndReceivingZones */
function exchange(shares: ReadonlyMap<string, Share>, has: ReadonlyMap<string, number>) {
  const over = new Map<string, number>();
  const under = new Map<string, number>();
  for (const [zone, { desired }] of shares) {
    const off = (has.get(zone) ?? 0) - desired;
    if (off > 0) over.set(zone, off);
    else if (off < 0) under.set(zone, -off);
  }
  const gives: string[] = [];
  const gets: string[] = [];
  for (;;) {
    const [from, give] = most(over);
    const [to, get] = most(under);
    if (from === '' || to === '' || (give < 1 && get < 1) || give < 0.5 || get < 0.5) break;
    gives.push(from);
    gets.push(to);
    over.set(from, give - 1);
    under.set(to, get - 1);
  }
  return { gives, gets };
}

/**
 * Topology aware routing: endpoints are divided among zones by these zones' CPU. `before`: as the
 * slices have them. Reduced: of several slices all are hinted anew, not the changed ones only.
 * Models: endpointslice/topologycache AddHints
 */
export function hintZones(
  endpoints: readonly Endpoint[],
  before: readonly Endpoint[],
  nodes: readonly Node[],
): ZoneHints {
  const ready = endpoints.filter((e) => e.conditions?.ready === true);
  const parts = cpuByZone(nodes);
  if (!parts) {
    return none(
      'Insufficient Node information: allocatable CPU or zone not specified on one or more nodes',
    );
  }
  const about = `(${ready.length} endpoints, ${parts.size} zones)`;
  if (parts.size > ready.length) return none(`Insufficient number of endpoints ${about}`);
  const shares = sharesOf(parts, ready.length);
  if (!shares) {
    const text = 'Unable to allocate minimum required endpoints to each zone';
    return none(`${text} without exceeding overload threshold ${about}`);
  }
  const old = kept(ready, before, shares);
  if (old) return { zones: old };
  if (ready.some((e) => !e.zone)) return none('One or more endpoints do not have a zone specified');
  const zones = new Map(ready.map((e) => [identityOf(e), e.zone!]));
  const { gives, gets } = exchange(shares, count(zones.values()));
  for (const e of ready) {
    const at = gives.indexOf(e.zone!);
    if (at < 0) continue;
    gives.splice(at, 1);
    zones.set(identityOf(e), gets.shift()!);
  }
  return { zones };
}
