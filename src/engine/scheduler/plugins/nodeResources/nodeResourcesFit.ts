import type { Node } from '../../../api/core/node/fields.ts';
import type { NodeResourcesFitArgs } from '../../config/pluginArgs.ts';
import { ACTION } from '../../framework/ClusterEvent.ts';
import { NodeInfo } from '../../framework/NodeInfo.ts';
import type { Handle, Plugin } from '../../framework/Plugin.ts';
import type { PluginStatus } from '../../framework/PluginStatus.ts';
import { PodInfo } from '../../framework/PodInfo.ts';
import type { Resource } from '../../framework/Resource.ts';
import { isExtendedResource } from '../../framework/Resource.ts';
import { allocationScorer, requestInputs } from './allocationScorer.ts';

const NAME = 'NodeResourcesFit';

/** A resource of which a node has too little. */
interface Shortage {
  readonly resource: string;
  /** True when the request exceeds the node's whole allocatable amount. */
  readonly hopeless: boolean;
}

/** Statuses by their code and their resources. */
type Refusals = Record<'Unschedulable' | 'UnschedulableAndUnresolvable', Map<string, PluginStatus>>;

type Ignored = (name: string) => boolean;

const NONE: Ignored = () => false;

/** Returns the resources that a node lacks. Models: plugins/noderesources/fit.go fitsRequest */
function shortages(asked: Resource, n: NodeInfo, ignored: Ignored): readonly Shortage[] {
  const out: Shortage[] = [];
  const check = (resource: string, wanted: number, total: number, used: number): void => {
    if (wanted !== 0 && wanted > total - used) out.push({ resource, hopeless: wanted > total });
  };
  const { allocatable: has, requested: taken } = n;
  if (n.pods.length >= has.pods) out.push({ resource: 'pods', hopeless: false });
  check('cpu', asked.milliCPU, has.milliCPU, taken.milliCPU);
  check('memory', asked.memory, has.memory, taken.memory);
  check('ephemeral-storage', asked.ephemeralStorage, has.ephemeralStorage, taken.ephemeralStorage);
  if (!asked.scalars) return out;
  for (const name of [...asked.scalars.keys()].sort()) {
    if (!ignored(name)) check(name, asked.scalar(name), has.scalar(name), taken.scalar(name));
  }
  return out;
}

/** Fast path: whether the Pod fits, without building a list of shortages. */
function plainlyFits(asked: Resource, n: NodeInfo): boolean {
  const { allocatable: has, requested: taken } = n;
  return (
    n.pods.length < has.pods &&
    (asked.milliCPU === 0 || asked.milliCPU <= has.milliCPU - taken.milliCPU) &&
    (asked.memory === 0 || asked.memory <= has.memory - taken.memory) &&
    (asked.ephemeralStorage === 0 ||
      asked.ephemeralStorage <= has.ephemeralStorage - taken.ephemeralStorage) &&
    asked.scalars === undefined
  );
}

/** Whether a node now offers more of a resource that the Pod requests. */
function grew(asked: Resource, before: Resource, after: Resource): boolean {
  if (after.pods > before.pods) return true;
  if (asked.nothing) return false;
  if (asked.milliCPU > 0 && after.milliCPU > before.milliCPU) return true;
  if (asked.memory > 0 && after.memory > before.memory) return true;
  if (asked.ephemeralStorage > 0 && after.ephemeralStorage > before.ephemeralStorage) return true;
  for (const [name, n] of asked.scalars ?? []) {
    if (n > 0 && after.scalar(name) > before.scalar(name)) return true;
  }
  return false;
}

/** Whether another Pod now requests less of a resource that this Pod requests. */
function shrank(asked: Resource, before: Resource, after: Resource): boolean {
  if (asked.milliCPU > 0 && before.milliCPU > after.milliCPU) return true;
  if (asked.memory > 0 && before.memory > after.memory) return true;
  if (asked.ephemeralStorage > 0 && before.ephemeralStorage > after.ephemeralStorage) return true;
  for (const [name, n] of asked.scalars ?? []) {
    if (n > 0 && before.scalar(name) > after.scalar(name)) return true;
  }
  return false;
}

function podHint(pod: PodInfo, old: unknown, now: unknown): boolean {
  const before = old as PodInfo;
  const after = now as PodInfo | undefined;
  if (!after) return before.nodeName !== '' || before.nominatedNodeName !== '';
  if (after.uid === pod.uid) return true;
  return after.nodeName !== '' && shrank(pod.requests, before.requests, after.requests);
}

function nodeHint(pod: PodInfo, old: unknown, now: unknown): boolean {
  const after = new NodeInfo(now as Node);
  if (shortages(pod.requests, after, NONE).length > 0) return false;
  if (old === undefined) return true;
  return grew(pod.requests, new NodeInfo(old as Node).allocatable, after.allocatable);
}

/** Returns the same object for the same shortages, because tables group nodes by identity. */
function refusal(found: readonly Shortage[], known: Refusals): PluginStatus {
  const code = found.some((s) => s.hopeless) ? 'UnschedulableAndUnresolvable' : 'Unschedulable';
  const key = found.length === 1 ? found[0]!.resource : found.map((s) => s.resource).join();
  let status = known[code].get(key);
  if (!status)
    known[code].set(key, (status = { plugin: NAME, code, reasons: found.map(reasonOf) }));
  return status;
}

function reasonOf({ resource }: Shortage): string {
  return resource === 'pods' ? 'Too many pods' : `Insufficient ${resource}`;
}

/** Filter by requests, score by the chosen strategy. Models: plugins/noderesources/fit.go */
export function nodeResourcesFit(_: Handle, args: NodeResourcesFitArgs): Plugin {
  const names = new Set(args.ignoredResources);
  const groups = new Set(args.ignoredResourceGroups);
  const ignored: Ignored = (name) =>
    (names.has(name) || (groups.size > 0 && groups.has(name.split('/')[0]!))) &&
    isExtendedResource(name);
  const refusals: Refusals = { Unschedulable: new Map(), UnschedulableAndUnresolvable: new Map() };
  const scorer = allocationScorer(args.scoringStrategy);
  return {
    name: NAME,
    inputs: requestInputs,
    preFilter: () => undefined,
    filter(__, pod, node) {
      if (plainlyFits(pod.requests, node)) return undefined;
      const found = shortages(pod.requests, node, ignored);
      return found.length === 0 ? undefined : refusal(found, refusals);
    },
    preScore: () => undefined,
    score: (__, pod, node) => scorer(pod, node),
    events: [
      {
        event: { resource: 'Pod', action: ACTION.Delete | ACTION.UpdatePodScaleDown },
        hint: podHint,
      },
      {
        event: { resource: 'Node', action: ACTION.Add | ACTION.UpdateNodeAllocatable },
        hint: nodeHint,
      },
      {
        event: { resource: 'resource.k8s.io/DeviceClass', action: ACTION.Add | ACTION.Update },
        hint: () => true,
      },
    ],
  };
}
