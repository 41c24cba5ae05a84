import type { NodeSelectorTerm } from '../../api/core/pod/fields.ts';
import { taintSpec } from '../../api/helpers/taintSpec.ts';
import type { AffinityTerm } from '../framework/AffinityTerm.ts';
import type { NodeInfo } from '../framework/NodeInfo.ts';
import type { PodInfo } from '../framework/PodInfo.ts';
import type { Constraint } from '../plugins/podTopologySpread/constraints.ts';
import { imageScore } from './cell/images.ts';
import { taintScore } from './cell/nodeFacts.ts';
import type { ScoreCause, ScoreFacts } from './Finding.ts';
import { cpuAndMemory, podRef } from './rooms.ts';

/** A Pod on trial on a node, and how to find the Pods around it. */
interface Placement {
  readonly pod: PodInfo;
  readonly node: NodeInfo;
  readonly allNodes: number;
  readonly softConstraints: readonly Constraint[];
  readonly podsNear: (topologyKey: string) => readonly PodInfo[];
  readonly means: (term: AffinityTerm, pod: PodInfo) => boolean;
}

function keysOf(term: NodeSelectorTerm | undefined): string[] {
  return (term?.matchExpressions ?? []).map(({ key = '' }) => key);
}

function labelTexts({ labels }: NodeInfo, keys: readonly string[]): string[] {
  return [...new Set(keys)].flatMap((key) => (key in labels ? [`${key}=${labels[key]}`] : []));
}

/** Returns the Pods that a plugin counts in any domain of the node, those on the node first. */
function countedPods(
  { node, podsNear }: Placement,
  plugin: string,
  counts: (other: PodInfo, topologyKey: string) => boolean,
): ScoreCause[] {
  const causes = new Map<PodInfo, ScoreCause>();
  for (const [key, domain] of Object.entries(node.labels)) {
    for (const other of podsNear(key)) {
      if (!counts(other, key)) continue;
      const elsewhere = !node.pods.includes(other) && { text: domain };
      causes.set(other, { plugin, pod: podRef(other), ...elsewhere });
    }
  }
  return [...causes.values()].sort((x, y) => Number('text' in x) - Number('text' in y));
}

function podCauses(placement: Placement): ScoreCause[] {
  const { pod, softConstraints, means } = placement;
  const preferred = ({ terms }: PodInfo) => [
    ...terms.preferredAffinity,
    ...terms.preferredAntiAffinity,
  ];
  const isNeighbor = (other: PodInfo, key: string): boolean =>
    preferred(pod).some((term) => term.topologyKey === key && means(term, other)) ||
    [...preferred(other), ...other.terms.requiredAffinity].some(
      (term) => term.topologyKey === key && means(term, pod),
    );
  const isPeer = (other: PodInfo, key: string): boolean =>
    other.namespace === pod.namespace &&
    !other.pod.metadata?.deletionTimestamp &&
    softConstraints.some(
      ({ topologyKey, selector }) =>
        topologyKey === key && !selector.empty && selector.matches(other.labels),
    );
  return [
    ...countedPods(placement, 'InterPodAffinity', isNeighbor),
    ...countedPods(placement, 'PodTopologySpread', isPeer),
  ];
}

/** Returns what the score plugins read of a node. */
export function scoreFacts(placement: Placement): ScoreFacts {
  const { pod, node, allNodes, means } = placement;
  const { nodeSelector = {}, affinity } = pod.pod.spec ?? {};
  const {
    requiredDuringSchedulingIgnoredDuringExecution: required,
    preferredDuringSchedulingIgnoredDuringExecution: preferred = [],
  } = affinity?.nodeAffinity ?? {};
  const requiredKeys = [
    ...Object.keys(nodeSelector),
    ...(required?.nodeSelectorTerms ?? []).flatMap(keysOf),
  ];
  const preferredKeys = preferred.flatMap((term) => keysOf(term.preference));
  const images = imageScore(pod, node, allNodes).facts.filter(({ what }) => what === 'imageSize');
  const hardTaints = (node.taints ?? []).filter(({ effect }) => effect !== 'PreferNoSchedule');
  return {
    allocatable: cpuAndMemory(node.allocatable),
    requests: node.pods
      .map((other) => ({ pod: podRef(other), ...cpuAndMemory(other.requests) }))
      .sort((x, y) => y.milliCPU - x.milliCPU || y.memory - x.memory),
    requiredLabels: labelTexts(node, requiredKeys),
    requiredPods: countedPods(placement, 'InterPodAffinity', (other, key) =>
      pod.terms.requiredAffinity.some((term) => term.topologyKey === key && means(term, other)),
    ),
    tolerated: hardTaints.map(taintSpec),
    causes: [
      ...taintScore(pod, node).facts.map(({ value }) => ({
        plugin: 'TaintToleration',
        text: value,
      })),
      ...labelTexts(node, preferredKeys).map((text) => ({ plugin: 'NodeAffinity', text })),
      ...images.map(({ name }) => ({ plugin: 'ImageLocality', text: name })),
      ...podCauses(placement),
    ],
  };
}
