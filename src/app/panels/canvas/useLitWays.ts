import { useMemo } from 'react';
import type { Rect } from '../../base/kit/geometry.ts';
import { flagPlace, trunkOf } from '../../base/graph/flagPlace.ts';
import type { Layout } from '../../base/graph/layout.ts';
import type { Route } from '../../base/graph/route.ts';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { machineOf } from '../../base/story/actors.ts';
import type { Hop } from '../../base/story/Hop.ts';
import { hopFlag } from './hopFlag.ts';
import { useFreshHop } from './useFreshHop.ts';
import { WAITING_MAX, waysOf } from './waysOf.ts';

/** What the map shows of the lit hop. */
interface LitWays {
  readonly hop: Hop | undefined;
  /** Its senders and receivers that have a station. */
  readonly pairs: Hop['pairs'];
  readonly routes: readonly Route[];
  readonly flag: { readonly text: string; readonly box: Rect } | undefined;
}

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
