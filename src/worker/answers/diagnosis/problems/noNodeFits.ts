import type { Pod } from '../../../../engine/api/core/pod/fields.ts';
import { WORKLOAD_RESOURCES } from '../../../../engine/api/helpers/podTemplate.ts';
import { controllerOf } from '../../../../engine/controllers/common/controllerRef.ts';
import { objectKey } from '../../../read/StoredObjects.ts';
import { judgedAs } from '../../rulings/Judged.ts';
import { reportedPlacement } from '../../rulings/messages.ts';
import type { NodeRefusal, Trial, Unschedulable } from '../../rulings/NodeRefusal.ts';
import { OUT_OF_REACH } from '../../rulings/NodeRefusal.ts';
import { bindsSomewhere, neverFits, tryScheduling } from '../../rulings/tryScheduling.ts';
import type { Evidence } from '../Evidence.ts';
import { bold } from '../placement/Clause.ts';
import { explainTrial, refusalSentences } from '../placement/explainTrial.ts';
import { NODES_MAX, noRoom } from '../placement/noRoom.ts';
import { nodeNames, unmatchedLabels } from '../placement/unmatchedLabels.ts';
import { writtenRule } from '../placement/writtenRule.ts';
import { isNotDue, futurePod, isMakingRoom } from '../refusal.ts';
import type { Action, Fault, Rule } from '../Rule.ts';
import { similarName } from '../similarName.ts';
import { volumeObstacle } from '../storage/volumeObstacle.ts';
import { timeOf } from '../times.ts';
import { butThereIs, code, followedBy, plain } from '../wording.ts';
import { conditionOf } from '../WorkloadSubject.ts';
import type { WorkloadSubject } from '../WorkloadSubject.ts';
import { isWorkerName } from '../../../../engine/api/nodes/nodeRules.ts';
import { missingNodeName } from '../../../../engine/api/nodes/wantedNode.ts';
import { withReplicas, blockedByOldPod } from '../schedulerRefusals.ts';

const DEFAULT_SCHEDULER = 'default-scheduler';
const UNSELECTED: readonly NodeRefusal['kind'][] = ['selector', 'nodeAffinity', 'pinned'];

/** Without the simulated scheduler, only its message is known. */
function reportedReason(w: WorkloadSubject, pod: Pod, why: Unschedulable): Fault {
  const closest = why.refusals[0]!;
  const stated = {
    en: `**This Pod cannot be scheduled:** ${plain(closest.words)}.`,
    ko: `**이 Pod에 맞는 노드가 없습니다.** ${plain(closest.words)}`,
  };
  const rule = writtenRule(pod, closest);
  const says = rule ? followedBy(stated, rule) : stated;
  const isScaled = closest.subject === 'pods' && 'replicas' in (w.object.spec ?? {});
  if (isScaled && w.pods.some(({ spec }) => spec?.nodeName))
    return { says, field: ['spec', 'replicas'] };
  return { says, field: closest.field ?? [...w.field, 'containers'] };
}

function reasonOf(w: WorkloadSubject, pod: Pod, why: Unschedulable | Trial): Fault {
  const { evidence } = w;
  const shortage = noRoom(w, pod, why);
  if (shortage) return shortage;
  const isUnselected = why.refusals.every(
    ({ kind }) => kind === 'other' || OUT_OF_REACH.includes(kind),
  );
  const unmatched =
    isUnselected && !evidence.hides('Node') && unmatchedLabels(pod, w.field, evidence.nodes());
  if (unmatched) {
    const { head, details = [], field = [] } = unmatched;
    return { says: [bold(head), ...details].reduce(followedBy), field };
  }
  if (!('findings' in why)) return reportedReason(w, pod, why);
  // The nodes that a Pod does not select tell less than the control plane's taint on one that it does.
  const closest = why.refusals.find(({ kind }) => !UNSELECTED.includes(kind)) ?? why.refusals[0]!;
  return withReplicas(explainTrial(w, why, closest), w, closest);
}

function noScheduler(w: WorkloadSubject, { spec, status, metadata }: Pod): Fault | undefined {
  if (status?.conditions?.length) return undefined;
  const { schedulerName: name = DEFAULT_SCHEDULER } = spec ?? {};
  const known = w.evidence.ask('scheduler names', (deciders) =>
    deciders.scheduler()?.configuration.profiles.map(({ schedulerName }) => schedulerName),
  ) ?? [DEFAULT_SCHEDULER];
  // A scheduler that is down has its own problem.
  if (known.includes(name)) return undefined;
  if (!w.evidence.hasPassed(timeOf(metadata?.creationTimestamp), 10)) return undefined;
  const { en, ko } = butThereIs(similarName(name, known));
  const says = {
    en: `**No scheduler named ${code(name)} has picked up this Pod${en}`,
    ko: `이 Pod를 맡을 **스케줄러 ${code(name)}[이/가] 없습니다.**${ko}`,
  };
  return { says, field: [...w.field, 'schedulerName'] };
}

/** Returns the button that adds a node, if a machine can have that name. */
function addNode(evidence: Evidence, name: string | undefined): Action | undefined {
  if (name === undefined || !isWorkerName(name) || evidence.isTaken(name)) return undefined;
  const button = { en: `Add the node ${name}`, ko: `${name} 노드 추가` };
  return { button, remedy: { do: 'addNode', name } };
}

/** A Pod with a `nodeName` bypasses the scheduler, so nothing reports that the node does not exist. */
function unknownNodeName(w: WorkloadSubject): readonly Fault[] {
  const pods = w.pods.filter(
    ({ spec, status }) =>
      spec?.nodeName &&
      status?.phase === 'Pending' &&
      !status.conditions?.length &&
      !status.containerStatuses?.length,
  );
  const name = (isNotDue(w) && w.spec.nodeName) || pods[0]?.spec?.nodeName;
  if (name === undefined || w.evidence.hides('Node')) return [];
  if (w.evidence.nodes().some((node) => node.metadata?.name === name)) return [];
  const { en, ko } = nodeNames(w.evidence.nodes());
  const says = {
    en: `**There is no node named ${code(name)}.** ${en}`,
    ko: `**${code(name)} 노드가 없습니다.** ${ko}`,
  };
  return [
    {
      field: [...w.field, 'nodeName'],
      says,
      pods,
      identity: w.key,
      action: addNode(w.evidence, name),
    },
  ];
}

function faultOf(
  w: WorkloadSubject,
  pod: Pod,
  why: Unschedulable | Trial,
  otherwise?: Action,
): Fault {
  const kinds = why.refusals.map(({ kind }) => kind);
  const isUnmatched =
    (kinds.includes('selector') || kinds.includes('nodeAffinity')) && !w.evidence.hides('Node');
  const missing = isUnmatched ? missingNodeName(pod, w.evidence.nodes()) : undefined;
  const action = addNode(w.evidence, missing) ?? otherwise;
  const refusalOf = (node: string) =>
    'findings' in why ? refusalSentences(w, why, ({ name }) => name === node)[0] : undefined;
  return { ...(volumeObstacle(w, pod, kinds, refusalOf) ?? reasonOf(w, pod, why)), action };
}

function pendingFault(w: WorkloadSubject, pod: Pod): Fault | undefined {
  if (isMakingRoom(w)) return undefined;
  if (conditionOf(pod, 'PodScheduled', 'False')?.reason !== 'Unschedulable')
    return noScheduler(w, pod);
  // Over time examines a Pod apart from its workload.
  const { kind = '', name } = (w.kind === 'Pod' && controllerOf(pod)) || {};
  const owner = WORKLOAD_RESOURCES.has(kind) ? w.evidence.get(w.keyOf(kind, name)) : undefined;
  const judged = { ...judgedAs(pod, owner ?? w.object), at: w.field.slice(0, -1) };
  const scheduler = w.evidence.scheduler(NODES_MAX);
  const why =
    (scheduler && tryScheduling(scheduler, judged)) ??
    reportedPlacement(judged, w.evidence.nodes());
  const blames = (sort: NodeRefusal['kind']) => why.refusals.some((one) => one.kind === sort);
  if (blames('claim') || (blames('noVolume') && !(scheduler && bindsSomewhere(scheduler, pod)))) {
    // The rules for claims report these, but the scheduler stops at a claim before it tries a node.
    const next = scheduler && neverFits(scheduler, judged);
    return next && faultOf(w, pod, next);
  }
  const action: Action = {
    button: { en: 'Why?', ko: '이유 보기' },
    remedy: { do: 'why', object: objectKey(pod) },
  };
  return (scheduler && blockedByOldPod(w, pod, scheduler)) ?? faultOf(w, pod, why, action);
}

function futureFault(w: WorkloadSubject): Fault | undefined {
  const future = w.spec.nodeName ? undefined : futurePod(w);
  if (!future || future.objections.length > 0) return undefined;
  const scheduler = w.evidence.scheduler(NODES_MAX);
  const why = scheduler && neverFits(scheduler, future.judged);
  return why && faultOf(w, future.judged.object, why);
}

export const noNodeFits: Rule<'workload'> = {
  id: 'no-node-fits',
  of: 'workload',
  find(w) {
    const pods = w.pods.filter(({ spec, status }) => !spec?.nodeName && !status?.nominatedNodeName);
    const fault = pods[0] ? pendingFault(w, pods[0]) : futureFault(w);
    return fault ? [{ ...fault, pods, identity: w.key }] : unknownNodeName(w);
  },
};
