import type { Node } from '../../api/core/node/fields.ts';
import { isCondition, taintSpec } from '../../api/helpers/taintSpec.ts';
import { ZONE_LABEL } from '../../api/machines.ts';
import type { NodeEdit } from '../../api/nodes/NodeEdit.ts';
import { NODE_RULES } from '../../api/nodes/nodeRules.ts';
import { wantedValues } from '../../api/nodes/wantedNode.ts';
import { addQuantities, milliValue, quantityValue } from '../../api/quantity.ts';
import type { NodeInfo } from '../framework/NodeInfo.ts';
import type { PodInfo } from '../framework/PodInfo.ts';
import { feasibleOn, missing, wantedLabels } from './counterfactuals.ts';
import { uncordoned } from './nodeRemedies.ts';
import type { ForkSource } from './SchedulerFork.ts';

interface Trial extends NodeEdit {
  readonly apply: (node: Node) => Node;
}

/** Labels that are not offered: the zone has its own edit, and the others state facts about the machine. */
const BUILT_IN = /^(?:beta\.|topology\.)?kubernetes\.io\//;

function labeling(key: string, value: string): Trial['apply'] {
  return (node) => ({
    ...node,
    metadata: { ...node.metadata, labels: { ...node.metadata?.labels, [key]: value } },
  });
}

/** Tries the smallest even number of CPUs or Gi that has room for the Pod. */
function growing(pod: PodInfo, info: NodeInfo, what: 'cpu' | 'memory'): readonly Trial[] {
  const lack = missing(pod, info, what);
  const { capacity = {}, allocatable = {} } = info.node.status ?? {};
  const [suffix, amountOf] = what === 'cpu' ? ['', milliValue] : ['Gi', quantityValue];
  const value = `${2 * Math.ceil((amountOf(capacity[what]) + lack) / amountOf(`2${suffix}`))}${suffix}`;
  if (lack <= 0 || !NODE_RULES[what](value)) return [];
  const room = [value, `-${capacity[what] ?? 0}`, allocatable[what] ?? '0'].reduce(addQuantities);
  const apply = (node: Node): Node => ({
    ...node,
    status: { ...node.status, allocatable: { ...node.status?.allocatable, [what]: room } },
  });
  return [{ what, value, apply }];
}

function trialsFor(pod: PodInfo, info: NodeInfo): readonly Trial[] {
  const zones = wantedValues(pod.pod, ZONE_LABEL).slice(0, 1);
  const labels = Object.entries(wantedLabels(pod.pod)).filter(([key]) => !BUILT_IN.test(key));
  const taints = (info.node.spec?.taints ?? []).filter((taint) => !isCondition(taint));
  return [
    ...growing(pod, info, 'cpu'),
    ...growing(pod, info, 'memory'),
    ...zones.map((value): Trial => ({ what: 'zone', value, apply: labeling(ZONE_LABEL, value) })),
    ...labels.map((pair): Trial => ({
      what: 'label',
      value: pair.join('='),
      apply: labeling(...pair),
    })),
    ...taints.map((taint): Trial => ({
      what: 'untaint',
      value: taintSpec(taint),
      apply: (node) => ({
        ...node,
        spec: { ...node.spec, taints: node.spec?.taints?.filter((t) => t !== taint) },
      }),
    })),
    { what: 'uncordon', value: '', apply: uncordoned },
  ];
}

/** Returns edits of one node that together let a Pod pass the filters. None of them can be left out. */
export function editsToFit(source: ForkSource, pod: PodInfo, name: string): readonly NodeEdit[] {
  const info = source.cache.nodes.find((n) => n.name === name);
  if (!info) return [];
  const fits = (trials: readonly Trial[]): boolean => {
    const changed = trials.reduce((node, { apply }) => apply(node), info.node);
    return feasibleOn(source, pod.pod, changed) === name;
  };
  const all = trialsFor(pod, info);
  if (!fits(all)) return [];
  let needed = all;
  for (const trial of all) {
    const others = needed.filter((other) => other !== trial);
    if (fits(others)) needed = others;
  }
  return needed.map(({ what, value }) => ({ what, value }));
}
