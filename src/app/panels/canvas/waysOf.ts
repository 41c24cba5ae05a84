import type { Layout } from '../../base/graph/layout.ts';
import { messageLook } from '../../base/graph/messageMark.ts';
import { route } from '../../base/graph/route.ts';
import { isFolded } from '../../base/graph/stations.ts';
import type { Hop } from '../../base/story/Hop.ts';

/** More waiting Pods than these take no more space on the API line. */
export const WAITING_MAX = 4;

/** Returns the routes of a hop, and its senders and receivers that have a station. A packet to localhost uses no line. */
export function waysOf(l: Layout, hop: Hop | undefined) {
  const all = !hop || hop.code === 'packet.loopback' ? [] : hop.pairs;
  const drawn = all.filter(({ from, to }) => !isFolded(l, from) && !isFolded(l, to));
  const pairs = drawn.length === all.length || drawn.length === 0 ? all : drawn;
  const line = hop && messageLook(hop).line === 'data' ? 'data' : undefined;
  return { hop, pairs, routes: pairs.flatMap(({ from, to }) => route(l, from, to, line) ?? []) };
}
