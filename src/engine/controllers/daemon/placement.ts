import type { DaemonSet } from '../../api/apps/daemonset/fields.ts';
import type { Node } from '../../api/core/node/fields.ts';
import type {
  Affinity,
  Pod,
  PodSpec,
  PodTemplateSpec,
  Toleration,
} from '../../api/core/pod/fields.ts';
import { matchesNode } from '../../api/helpers/nodeAffinity.ts';
import { untoleratedTaint } from '../../api/helpers/tolerates.ts';

const NODE = 'node.kubernetes.io/';

/** Whether a DaemonSet's Pod belongs on a node, and whether one that is there may stay. */
export interface Fit {
  readonly run: boolean;
  readonly stay: boolean;
}

const NEVER: Fit = { run: false, stay: false };

function exists(key: string, effect: 'NoExecute' | 'NoSchedule'): Toleration {
  return { key: NODE + key, operator: 'Exists', effect };
}

const ADDED: readonly Toleration[] = [
  exists('not-ready', 'NoExecute'),
  exists('unreachable', 'NoExecute'),
  exists('disk-pressure', 'NoSchedule'),
  exists('memory-pressure', 'NoSchedule'),
  exists('pid-pressure', 'NoSchedule'),
  exists('unschedulable', 'NoSchedule'),
];
const HOST_NETWORK = exists('network-unavailable', 'NoSchedule');

function same(a: Toleration, b: Toleration): boolean {
  return (
    a.key === b.key &&
    a.effect === b.effect &&
    a.operator === b.operator &&
    (a.value ?? '') === (b.value ?? '')
  );
}

/**
 * Returns the tolerations of a DaemonSet's Pods.
 * Models: daemonset_util.go AddOrUpdateDaemonPodTolerations
 */
export function daemonTolerations(spec: PodSpec): readonly Toleration[] {
  let out = spec.tolerations ?? [];
  for (const t of spec.hostNetwork ? [...ADDED, HOST_NETWORK] : ADDED) {
    const at = out.findIndex((x) => same(x, t));
    out = at < 0 ? [...out, t] : out.map((x, i) => (i === at ? t : x));
  }
  return out;
}

/** Models: pkg/controller/daemon NodeShouldRunDaemonPod */
export function fitOf(ds: DaemonSet, tolerations: readonly Toleration[], node: Node): Fit {
  const spec = ds.spec?.template?.spec ?? {};
  if (spec.nodeName && spec.nodeName !== node.metadata?.name) return NEVER;
  if (!matchesNode(spec, node)) return NEVER;
  const taints = node.spec?.taints ?? [];
  if (!untoleratedTaint(taints, tolerations)) return { run: true, stay: true };
  const evicting = taints.filter((t) => t.effect === 'NoExecute');
  return { run: false, stay: !untoleratedTaint(evicting, tolerations) };
}

/** Returns the affinity by which a Pod can only go to one node. */
function affinityTo(old: Affinity | undefined, node: string): Affinity {
  const matchFields = [{ key: 'metadata.name', operator: 'In' as const, values: [node] }];
  return {
    ...old,
    nodeAffinity: {
      ...old?.nodeAffinity,
      requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchFields }] },
    },
  };
}

/** Returns a DaemonSet's template for one node and revision. Models: CreatePodTemplate */
export function daemonTemplate(ds: DaemonSet, node: string, hash: string): PodTemplateSpec {
  const template = ds.spec?.template ?? {};
  const spec = template.spec ?? {};
  const generation = templateGeneration(ds);
  const labels = {
    ...template.metadata?.labels,
    ...(generation === undefined ? {} : { 'pod-template-generation': generation }),
    'controller-revision-hash': hash,
  };
  return {
    metadata: { ...template.metadata, labels },
    spec: {
      ...spec,
      affinity: affinityTo(spec.affinity, node),
      tolerations: daemonTolerations(spec),
    },
  };
}

/** Returns the template generation from its annotation. */
export function templateGeneration(ds: DaemonSet): string | undefined {
  const text = ds.metadata?.annotations?.['deprecated.daemonset.template.generation'];
  return text !== undefined && /^-?\d+$/.test(text) ? text : undefined;
}

/** Returns the node that a Pod runs on or is meant for. */
export function targetNode(pod: Pod): string | undefined {
  if (pod.spec?.nodeName) return pod.spec.nodeName;
  const required = pod.spec?.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  for (const t of required?.nodeSelectorTerms ?? []) {
    const f = t.matchFields?.find((x) => x.key === 'metadata.name' && x.operator === 'In');
    if (f?.values?.length === 1) return f.values[0];
  }
  return undefined;
}

/** Whether a Pod is of the newest template. */
export function isUpdated(ds: DaemonSet, pod: Pod, hash: string): boolean {
  const labels = pod.metadata?.labels ?? {};
  const generation = templateGeneration(ds);
  const sameTemplate = generation !== undefined && labels['pod-template-generation'] === generation;
  return sameTemplate || labels['controller-revision-hash'] === hash;
}
