import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import { hasLabels } from '../../../engine/api/helpers/labelSelector.ts';
import { matchesNode } from '../../../engine/api/helpers/nodeAffinity.ts';
import { isCondition } from '../../../engine/api/helpers/taintSpec.ts';
import { untoleratedTaint } from '../../../engine/api/helpers/tolerates.ts';
import { controllerOf } from '../../../engine/controllers/common/controllerRef.ts';
import { findNodes } from '../../../engine/scheduler/findNodes.ts';
import type { NodeInfo } from '../../../engine/scheduler/framework/NodeInfo.ts';
import type { PluginStatus } from '../../../engine/scheduler/framework/PluginStatus.ts';
import { PodInfo } from '../../../engine/scheduler/framework/PodInfo.ts';
import { Findings } from '../../../engine/scheduler/why/Findings.ts';
import type { ForkSource } from '../../../engine/scheduler/why/SchedulerFork.ts';
import { SchedulerFork } from '../../../engine/scheduler/why/SchedulerFork.ts';
import { whyTable } from '../../../engine/scheduler/why/whyTable.ts';
import { groupedBy } from '../../../engine/sim/groupedBy.ts';
import type { Judged } from './Judged.ts';
import { kindOfReason } from './messages.ts';
import type { NodeRefusal, RefusedNodes, Trial } from './NodeRefusal.ts';
import { closestFirst, OUT_OF_REACH, placementField } from './NodeRefusal.ts';

/** Of the nodes with the same reason, this many are examined. */
const EXAMINED_MAX = 12;

/** The status with which a filter has refused a node. */
type Verdict = PluginStatus & { readonly node: string };

/** Runs the filters on a copy of the scheduler's view, from which some Pods can be taken away. */
export function filterNodes(source: ForkSource, pod: Pod, isGone?: (other: Pod) => boolean) {
  const fork = new SchedulerFork(source);
  for (const { name, pods } of isGone ? source.cache.nodes : [])
    for (const other of pods) if (isGone!(other.pod)) fork.cache.removePod(other, name);
  const info = new PodInfo(pod);
  const framework = fork.framework(info);
  const found = framework && findNodes(framework, framework.newCycle(), info);
  const verdicts =
    !found || found.feasible.length > 0
      ? []
      : fork.cache.nodes.map(({ name }) => ({ ...found.diagnosis.statusOf(name), node: name }));
  return { fitting: found?.feasible[0]?.name, verdicts };
}

function refusalOn(node: NodeInfo, status: PluginStatus, judged: Judged, findings: Findings) {
  const { kind: found, subject, fields, pods = [] } = findings.of(node.name, status);
  // The plugins for volumes differ only in their words.
  const kind = found === 'volume' ? (kindOfReason(status.reasons[0]!) ?? found) : found;
  const isSelected =
    (kind === 'taint' || kind === 'cordon') &&
    !subject.startsWith('node-role.kubernetes.io/') &&
    matchesNode((judged.object as Pod).spec ?? {}, node.node);
  const lacksToleration = isSelected && kind === 'taint' && !isCondition({ key: subject });
  const path = lacksToleration ? 'spec.tolerations' : fields.at(-1);
  return { kind, subject, pods, isSelected, field: placementField(judged, kind, subject, path) };
}

/** Returns the facts behind the scheduler's verdicts, with the closest node's first. */
export function refusalsOf(
  source: ForkSource,
  judged: Judged,
  verdicts: readonly Verdict[],
): readonly NodeRefusal[] {
  const findings = new Findings(source, new PodInfo(judged.object));
  const reasons = new Set(verdicts.flatMap((verdict) => verdict.reasons));
  const refusals = [...reasons].flatMap((reason) => {
    const same = verdicts.filter((verdict) => verdict.reasons.includes(reason));
    const common = { count: same.length, words: `${same.length} ${reason}` };
    const each = same.slice(0, EXAMINED_MAX).flatMap((verdict) => {
      const node = source.cache.node(verdict.node);
      return node
        ? { ...common, ...refusalOn(node, { ...verdict, reasons: [reason] }, judged, findings) }
        : [];
    });
    return closestFirst(each).slice(0, 1);
  });
  return closestFirst(refusals);
}

/** A taint or a cordon is checked first, but does not matter on a node that the Pod does not select. */
function tellingRefusal(node: NodeInfo, status: PluginStatus, judged: Judged, findings: Findings) {
  const refusal = refusalOn(node, status, judged, findings);
  const { spec = {} } = judged.object as Pod;
  const { nodeSelector = {} } = spec;
  if (!OUT_OF_REACH.includes(refusal.kind) || refusal.kind === 'pinned') return refusal;
  if (matchesNode(spec, node.node)) return refusal;
  const kind = hasLabels(nodeSelector, node.labels) ? 'nodeAffinity' : 'selector';
  return { ...refusal, kind, subject: '', field: placementField(judged, kind, '') } as const;
}

/** Returns why a Pod fits on no node now; undefined if it fits. It examines every node. */
export function tryScheduling(
  source: ForkSource,
  judged: Judged,
  isGone?: (other: Pod) => boolean,
): Trial | undefined {
  const { verdicts } = filterNodes(source, judged.object, isGone);
  if (verdicts.every(({ reasons }) => reasons.length === 0)) return undefined;
  const findings = new Findings(source, new PodInfo(judged.object));
  const each = verdicts.flatMap((verdict) => {
    const on = findings.node(verdict.node);
    return verdict.reasons.map((reason) => {
      const refusal = tellingRefusal(on, { ...verdict, reasons: [reason] }, judged, findings);
      return { ...refusal, on, reason };
    });
  });
  const groups = groupedBy(each, ({ kind, subject, field, reason }) =>
    [kind, subject, field, OUT_OF_REACH.includes(kind) || reason].join(),
  );
  const refusals = [...groups.values()].map((same): RefusedNodes => ({
    ...same[0]!,
    count: same.length,
    words: `${same.length} ${same[0]!.reason}`,
    on: same.map(({ on }) => on),
    pods: same.flatMap(({ pods }) => pods),
  }));
  return { nodes: verdicts.length, refusals: closestFirst(refusals), findings };
}

/** Returns whether a Pod's claims could get their volumes on a node that it may use, but that another filter refuses. */
export function bindsSomewhere(source: ForkSource, pod: Pod): boolean {
  const { spec = {} } = pod;
  const fork = new SchedulerFork(source);
  const { filters = [] } = whyTable(fork, new PodInfo(pod)) ?? {};
  const { refused = [] } = filters.find(({ plugin }) => plugin === 'VolumeBinding') ?? {};
  return fork.cache.nodes.some(
    ({ node, taints }, i) =>
      !refused.some(({ nodes }) => nodes.includes(i)) &&
      matchesNode(spec, node) &&
      !untoleratedTaint(taints, spec.tolerations),
  );
}

/** Returns why a Pod would not fit even if all nodes were healthy, and ran only the Pods that are tied to them. */
export function neverFits(source: ForkSource, judged: Judged): Trial | undefined {
  const {
    affinity: { nodeAffinity } = {},
    tolerations = [],
    ...rest
  } = (judged.object as Pod).spec ?? {};
  const passing = source.cache.nodes
    .flatMap(({ taints }) => taints?.filter(isCondition) ?? [])
    .map(({ key = '' }) => ({ key, operator: 'Exists' as const }));
  const spec = {
    ...rest,
    affinity: nodeAffinity ? { nodeAffinity } : {},
    tolerations: [...tolerations, ...passing],
    topologySpreadConstraints: [],
    volumes: [],
  };
  const object: Pod = { ...judged.object, spec };
  const canLeave = (pod: Pod) => !['DaemonSet', 'Node'].includes(controllerOf(pod)?.kind ?? '');
  return tryScheduling(source, { ...judged, object }, canLeave);
}
