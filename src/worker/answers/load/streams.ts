import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import type { Service } from '../../../engine/api/core/service/fields.ts';
import { hasLabels } from '../../../engine/api/helpers/labelSelector.ts';
import type { PodTemplate } from '../../../engine/api/helpers/podTemplate.ts';
import type { Cluster } from '../../../engine/Cluster.ts';
import { endlessLoads } from '../../../engine/operations/endlessLoad.ts';
import { memoize } from '../../../engine/sim/memoize.ts';
import { parseKey } from '../../../protocol/keys.ts';
import type { Ending, Stop, Stream, Streams } from '../../../protocol/streams.ts';
import { fullNameOf, type StoredObjects } from '../../read/StoredObjects.ts';
import { workloadOf } from '../../read/workloadOf.ts';
import { storedObjects } from '../../simulated/EtcdSource.ts';
import { userRequestsOf } from '../../simulated/UserRequests.ts';
import type { Tally, Target } from '../../simulated/WayTallies.ts';
import { Addresses } from './Addresses.ts';
import { assumedCost } from './assumedCost.ts';
import { cpuInUse, queuedRequests } from './usageAnswers.ts';

const TEMPLATED = ['deployments', 'statefulsets', 'daemonsets'];

/** Returns the workload that a Service selects, even if it has no Pods; or else the Service itself. */
function workloadBehind(objects: StoredObjects, key: string): string {
  const { namespace, fullName } = parseKey(key);
  const service = objects.get(key);
  const selector = (service as Service | undefined)?.spec?.selector;
  if (!service || !selector) return fullName;
  const [pod] = objects.selectedBy(service);
  const workload = pod
    ? workloadOf(objects, pod)
    : objects.byAge(TEMPLATED, namespace).find((o) => {
        const { spec } = o as { readonly spec?: { readonly template?: PodTemplate } };
        return hasLabels(selector, spec?.template?.metadata?.labels);
      });
  return workload ? fullNameOf(workload) : fullName;
}

/** Finds the workloads and nodes that calls have reached. */
class Stops {
  readonly #cluster: Cluster;
  readonly #objects: StoredObjects;
  readonly #addresses: Addresses;
  readonly #behind: (service: string) => string;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    this.#objects = storedObjects(cluster);
    this.#addresses = new Addresses(this.#objects);
    this.#behind = memoize((key) => key && workloadBehind(this.#objects, key));
  }

  ofPod(key: string): Stop | undefined {
    const pod = this.#objects.get(key);
    const node = (pod as Pod | undefined)?.spec?.nodeName ?? '';
    return pod && { workload: fullNameOf(workloadOf(this.#objects, pod)), node };
  }

  of(target: Target | string): Stop {
    if (typeof target === 'string')
      return { workload: this.#behind(`Service/${target}`), node: '' };
    const { endpoint, machine } = target;
    const workload =
      target.workload ||
      this.ofPod(this.#addresses.pod(endpoint))?.workload ||
      this.#behind(this.#addresses.service(target));
    return { workload, node: this.#cluster.fabric.byPodIP(endpoint)?.name ?? machine };
  }

  isPodIP(ip: string): boolean {
    return this.#cluster.fabric.byPodIP(ip) !== undefined;
  }

  /** Returns whether a call got no further than a userspace kube-proxy that has no Pod for it. */
  lacksEndpoints({ to, reason }: Tally): boolean {
    if (reason !== 'closed' || typeof to !== 'object' || to.workload !== '') return false;
    return this.#addresses.isEmpty(this.#addresses.service(to));
  }
}

function streamOf(tally: Tally, stops: Stops, client: Stop | undefined): Stream {
  const { entry, to: target, calls, last } = tally;
  const from = tally.from ? stops.of(tally.from) : (client ?? { workload: '', node: entry });
  const reason = stops.lacksEndpoints(tally) ? 'noEndpoints' : tally.reason;
  const endings = reason === undefined ? [] : [{ reason, requests: calls, last }];
  const stop = target === undefined ? { workload: '', node: '' } : stops.of(target);
  const isCalled = typeof target === 'object';
  // The rules of the first node choose a Pod, unless the packet is lost before it.
  const isLostAtEntry = isCalled && target.endpoint === target.ip && target.machine === entry;
  const to =
    isLostAtEntry && from.workload === '' && reason === 'timeout'
      ? from
      : { ...stop, ...(reason === 'noEndpoints' && { node: '' }) };
  const isDirect = !isCalled || stops.isPodIP(target.ip);
  return { from, to, calls, isDirect, endings };
}

function withEndings(all: readonly Ending[], more: readonly Ending[]): readonly Ending[] {
  return more.reduce((sum, { reason, requests, last }) => {
    const same = sum.find((ending) => ending.reason === reason);
    const joined = { reason, requests: requests + (same?.requests ?? 0), last };
    return [...sum.filter((ending) => ending !== same), joined];
  }, all);
}

/** Returns where the requests of the endless load have gone; undefined unless it runs. */
export function streams(cluster: Cluster): Streams | undefined {
  const loads = endlessLoads(cluster);
  if (!loads?.isEndlessRunning) return undefined;
  const { pod, ip, spikeUntil = 0 } = loads.endless!;
  const { now } = cluster.sim;
  const stops = new Stops(cluster);
  const client = pod && stops.ofPod(`Pod/${pod.key}`);
  const tallies = userRequestsOf(cluster).tallies.recent(now);
  const all = new Map<string, Stream>();
  for (const tally of tallies) {
    const stream = streamOf(tally, stops, client);
    const key = [stream.from, stream.to].map(({ workload, node }) => `${workload} ${node}`).join();
    const { calls = 0, endings = [], isDirect = true } = all.get(key) ?? {};
    all.set(key, {
      ...stream,
      calls: calls + stream.calls,
      isDirect: isDirect && stream.isDirect,
      endings: withEndings(endings, stream.endings),
    });
  }
  const sorted = [...all].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, stream]) => stream);
  const isSpike = now < spikeUntil && !cluster.config.preset;
  return {
    now,
    requests: tallies.reduce((sum, { from, calls }) => (from ? sum : sum + calls), 0),
    client,
    isBalanced: !pod && !cluster.fabric.byNodeIP(ip),
    streams: sorted,
    cpu: cpuInUse(cluster),
    modes: Object.fromEntries(
      cluster.kernels.flatMap(({ machine, kernel: { dataplane } }) =>
        dataplane ? [[machine, dataplane]] : [],
      ),
    ),
    queues: queuedRequests(cluster),
    assumed: isSpike ? assumedCost(cluster, sorted, (key) => stops.ofPod(key)) : undefined,
  };
}
