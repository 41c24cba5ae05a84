import type { PodSpec } from '../../../../engine/api/core/pod/fields.ts';
import { hasClaims } from '../../../../engine/api/helpers/podClaims.ts';
import { templateOf } from '../../../../engine/api/helpers/podTemplate.ts';
import { podTotals } from '../../../../engine/api/helpers/podTotals.ts';
import { ZONE_LABEL } from '../../../../engine/api/machines.ts';
import type { KubeObject } from '../../../../engine/api/meta/ObjectMeta.ts';
import { milliValue, quantityValue } from '../../../../engine/api/quantity.ts';
import type { Info } from '../../../../engine/kubectl/manifest/readObjects.ts';
import { placementRules } from '../../../../protocol/placementRules.ts';
import type { ClusterView } from '../../../base/stores/ClusterView.ts';
import type { Hop } from '../../../base/story/Hop.ts';
import { sumOf } from '../../../base/kit/sumOf.ts';

/** Many charts have this selector, and every node matches it. */
const ANY_NODE = /^(?:beta\.)?kubernetes\.io\/os=linux$/;
/** The resources that every node has. */
const COMMON_RESOURCES = new Set(['cpu', 'memory', 'ephemeral-storage']);
const RESOURCES = ['milliCPU', 'memory'] as const;

type Amounts = Readonly<Record<(typeof RESOURCES)[number], number>>;

interface Written {
  readonly spec?: {
    readonly replicas?: number;
    readonly parallelism?: number;
    readonly nodeAffinity?: object;
  };
}

/** The Pods that an object asks for. */
interface Wanted {
  /** `default/web` */
  readonly name: string;
  readonly spec: PodSpec;
  readonly count: number;
}

function wantedBy({ namespace, name, object }: Info): readonly Wanted[] {
  const spec = templateOf(object)?.spec;
  const { replicas, parallelism } = (object as Written).spec ?? {};
  const count = replicas ?? parallelism ?? 1;
  const startsNow = spec && count > 0 && object.kind !== 'CronJob';
  return startsNow ? [{ name: `${namespace}/${name}`, spec, count }] : [];
}

/** Returns whether a PersistentVolume or a StorageClass is only for some nodes. */
function confinesVolumes(object: KubeObject): boolean {
  if (object.kind === 'StorageClass') return 'allowedTopologies' in object;
  const { nodeAffinity } = (object as Written).spec ?? {};
  const place = nodeAffinity ?? object.metadata?.labels?.[ZONE_LABEL];
  return object.kind === 'PersistentVolume' && place !== undefined;
}

function hasRule(spec: PodSpec): boolean {
  const { requires, prefers } = placementRules(spec);
  const isUnscheduled = Boolean(spec.nodeName || spec.schedulingGates?.length);
  return isUnscheduled || [...requires, ...prefers].some(({ subject }) => !ANY_NODE.test(subject));
}

/** A limit without a request is also the request. */
const requestsOf = (spec: PodSpec) => ({
  ...podTotals(spec, 'limits'),
  ...podTotals(spec, 'requests'),
});

/** Returns what is free on each node that accepts any Pod. */
function freeRoom({ nodes, pods }: ClusterView): readonly Amounts[] {
  const running = [...pods.values()].filter(({ hasEnded }) => !hasEnded);
  return Object.values(nodes)
    .filter(({ taints }) => taints.every((taint) => taint.endsWith(':PreferNoSchedule')))
    .map((node) => {
      const own = running.filter((pod) => pod.node === node.name);
      const free = (resource: keyof Amounts): number =>
        own.reduce((left, pod) => left - pod[resource], node[resource]);
      return { milliCPU: free('milliCPU'), memory: free('memory') };
    });
}

/** Returns whether some of the Pods will have to wait, wherever the scheduler puts the others. */
function lacksRoom(wanted: readonly Wanted[], room: readonly Amounts[]): boolean {
  const asked = wanted.map(({ spec, count }) => {
    const requests = requestsOf(spec);
    const isRare = Object.keys(requests).some((name) => !COMMON_RESOURCES.has(name));
    const [milliCPU, memory] = [milliValue(requests['cpu']), quantityValue(requests['memory'])];
    return { count, isRare, milliCPU, memory };
  });
  const fitting = (pod: Amounts, free: Amounts): number =>
    Math.min(...RESOURCES.map((name) => (pod[name] > 0 ? free[name] / pod[name] : Infinity)));
  return (
    asked.some(
      (pod) => pod.isRare || sumOf(room.map((free) => Math.floor(fitting(pod, free)))) < pod.count,
    ) ||
    RESOURCES.some(
      (name) => sumOf(asked.map((pod) => pod[name] * pod.count)) > sumOf(room.map((f) => f[name])),
    )
  );
}

function testOf(added: readonly Info[], cluster: ClusterView) {
  const wanted = added.flatMap(wantedBy);
  const isConfined = added.some(({ object }) => confinesVolumes(object));
  const ruled = wanted.filter(({ spec }) => hasRule(spec) || (isConfined && hasClaims({ spec })));
  // The page has only some rows of a large cluster.
  if (ruled.length === 0 && (cluster.large || !lacksRoom(wanted, freeRoom(cluster))))
    return undefined;
  return ({ code, object, params }: Hop): boolean =>
    code === 'work.Decided'
      ? ruled.some(({ name }) => `${object}-`.startsWith(`${name}-`))
      : code.startsWith('pod.') || params['reason'] === 'FailedScheduling';
}

/**
 * Returns a test for the hop that will tell the scheduling rule of some new objects, or their lack of
 * room. It is undefined if they have nothing of that kind.
 */
export function particularHop(
  added: readonly Info[],
  cluster: ClusterView,
): ((hop: Hop) => boolean) | undefined {
  try {
    return testOf(added, cluster);
  } catch {
    // The objects are not validated yet. The API server will name the field that has the wrong type.
    return undefined;
  }
}
