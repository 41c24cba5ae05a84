import type { Cluster } from '../../../engine/Cluster.ts';
import { imageOf } from '../../../engine/runtime/images/imageOf.ts';
import { isSystemImage } from '../../../engine/runtime/Programs.ts';
import { containerProfile } from '../../../engine/runtime/usage/profiles.ts';
import type { AssumedCost, Stop, Stream } from '../../../protocol/streams.ts';

/**
 * Returns the estimated cost of a request at the first workload that streams reach; undefined if
 * any of them has a known cost. `stopOf` takes the key of a Pod.
 */
export function assumedCost(
  { runtimes }: Cluster,
  streams: readonly Stream[],
  stopOf: (pod: string) => Stop | undefined,
): AssumedCost | undefined {
  const called = new Set(streams.map(({ to }) => to.workload));
  const servers = runtimes.flatMap(({ containerd: { state } }) =>
    state.pods.values().flatMap(({ key, containers }) => {
      const workload = stopOf(`Pod/${key}`)?.workload ?? '';
      return containers.flatMap(({ id, specImage: image }) => {
        const spec = called.has(workload) && state.servers.has(id) && state.specs.get(id);
        if (!spec || isSystemImage(imageOf(spec.image))) return [];
        return { workload, image, ...containerProfile(spec) };
      });
    }),
  );
  if (servers.some(({ isCostKnown }) => isCostKnown)) return undefined;
  const own = new Set(servers.map(({ workload }) => workload));
  const entry = streams.find(({ from, to }) => own.has(to.workload) && !own.has(from.workload));
  const first = servers.find(({ workload }) => workload === entry?.to.workload);
  return first && { workload: first.workload, image: first.image, us: first.requestUs };
}
