import { useMemo } from 'react';
import type { Rect } from '../../base/kit/geometry.ts';
import { flagPlace, trunkOf } from '../../base/graph/flagPlace.ts';
import type { Layout } from '../../base/graph/layout.ts';
import { messageLook } from '../../base/graph/messageMark.ts';
import type { Route } from '../../base/graph/route.ts';
import { route } from '../../base/graph/route.ts';
import { isFolded } from '../../base/graph/stations.ts';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { machineOf } from '../../base/story/actors.ts';
import type { Hop } from '../../base/story/Hop.ts';
import { hopFlag } from './hopFlag.ts';
import { useFreshHop } from './useFreshHop.ts';

/** What the map shows of the lit hop. */
interface LitWays {
  readonly hop: Hop | undefined;
  /** Its senders and receivers that have a station. */
  readonly pairs: Hop['pairs'];
  readonly routes: readonly Route[];
  readonly flag: { readonly text: string; readonly box: Rect } | undefined;
}

/** More waiting Pods than these take no more room on the API line. */
const WAITING_MAX = 4;

/** Returns the number of Pods without a node, as far as it matters to the geometry. */
export function useWaitingCount(): number {
  return useCluster((s) => Math.min(s.podsOn['']?.length ?? 0, WAITING_MAX));
}

/** Without Details, the messages of Raft and of the runtime have no flag, nor has one far from its route. */
function hasFlag(l: Layout, hop: Hop, r: Route): boolean {
  if (l.details) return true;
  if (r.kind === 'raft' || hop.code === 'call.containerd') return false;
  return !l.narrow || trunkOf(l, r) !== undefined;
}

/** Returns the routes of a hop. A packet to localhost uses no line. */
export function waysOf(l: Layout, hop: Hop | undefined): Omit<LitWays, 'flag'> {
  const all = !hop || hop.code === 'packet.loopback' ? [] : hop.pairs;
  const drawn = all.filter(({ from, to }) => !isFolded(l, from) && !isFolded(l, to));
  const pairs = drawn.length === all.length || drawn.length === 0 ? all : drawn;
  const line = hop && messageLook(hop).line === 'data' ? 'data' : undefined;
  return { hop, pairs, routes: pairs.flatMap(({ from, to }) => route(l, from, to, line) ?? []) };
}

/** Returns the routes and the flag of the lit hop. */
export function useLitWays(l: Layout): LitWays {
  const hop = useFreshHop();
  const waiting = useWaitingCount();
  const ways = useMemo(() => waysOf(l, hop), [l, hop]);
  return useMemo(() => {
    const [first] = ways.routes;
    const text = ways.hop && first && hasFlag(l, ways.hop, first) ? hopFlag(ways.hop) : '';
    if (!first || text === '') return { ...ways, flag: undefined };
    const about = { machine: machineOf(ways.pairs[0]!.from), text, waiting };
    return { ...ways, flag: { text, box: flagPlace(l, first, about) } };
  }, [l, ways, waiting]);
}
