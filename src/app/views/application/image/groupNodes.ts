import type { OriginNode, OriginPod } from '../../../../protocol/imageOrigin.ts';
import { groupedBy } from '../../../../engine/sim/groupedBy.ts';

const NODES_MAX = 3;
const PODS_MAX = 2;

/** The things that are drawn, each group as one, and the number of those that are left out. */
interface Grouped<Thing> {
  readonly groups: readonly (readonly Thing[])[];
  readonly omitted: number;
}

interface Rules<Thing> {
  readonly max: number;
  /** Things are equal if this is. */
  readonly look: (thing: Thing) => string;
  readonly pods: (thing: Thing) => readonly OriginPod[];
}

function group<Thing>(things: readonly Thing[], { max, look, pods }: Rules<Thing>): Grouped<Thing> {
  if (things.length <= max) return { groups: things.map((thing) => [thing]), omitted: 0 };

  // A digest that is drawn already gives way, so that the cut hides no mixture.
  const seen = new Set<string | undefined>();
  const ranked = [...groupedBy(things, look).values()].map((members) => {
    const own = pods(members[0]!);
    const isNew = own.some(({ digest }) => !seen.has(digest));
    for (const { digest } of own) seen.add(digest);
    const fails = own.some((pod) => pod.failure ?? pod.class === 'failed');
    return { members, rank: [fails, isNew, own.length > 0, true].indexOf(true) };
  });
  const groups = ranked.toSorted((a, b) => a.rank - b.rank).map(({ members }) => members);
  return { groups: groups.slice(0, max), omitted: groups.slice(max).flat().length };
}

/** A Pod that cannot pull alternates between two statuses, which must not split its group. */
function podAppearance(pod: OriginPod): string {
  return pod.failure ? `${pod.image} fails` : [pod.digest, pod.status, pod.class].join();
}

function nodeAppearance({ isReady, cache, decision, pods }: OriginNode): string {
  const kinds = [...new Set(pods.map(podAppearance))].toSorted();
  return JSON.stringify([isReady, cache, decision?.did, decision?.cause, kinds]);
}

/** Groups equal nodes if there are more than three, failures first. */
export function groupNodes(nodes: readonly OriginNode[]): Grouped<OriginNode> {
  return group(nodes, { max: NODES_MAX, look: nodeAppearance, pods: (node) => node.pods });
}

/** Groups equal Pods if there are more than two, failures first. */
export function groupPods(pods: readonly OriginPod[]): Grouped<OriginPod> {
  return group(pods, { max: PODS_MAX, look: podAppearance, pods: (pod) => [pod] });
}
