import type { Cluster } from '../../../engine/Cluster.ts';
import type { Decision } from '../../../engine/scheduler/Decision.ts';
import type { PluginStatus } from '../../../engine/scheduler/framework/PluginStatus.ts';
import type {
  Finding,
  PodRef,
  ScoreCause,
  ScoreFacts,
} from '../../../engine/scheduler/why/Finding.ts';
import { cpuAndMemory, podRef } from '../../../engine/scheduler/why/rooms.ts';
import { whyOf } from '../../../engine/scheduler/why/SchedulerWhy.ts';
import { placementRules } from '../../../protocol/placementRules.ts';
import type { DecisionView, NodeAtDecision, ShownPod } from '../../../protocol/scheduling.ts';
import { GROUPED_NODES_MIN, rankingOf } from '../../../protocol/scheduling.ts';
import { storedObjects } from '../../simulated/EtcdSource.ts';
import { claimedDisks } from './claimedDisks.ts';
import { shownPod } from './shownPod.ts';

/** Returns each node's first refusal in a decision. */
function refusals(d: Decision): (node: string) => PluginStatus | undefined {
  const own = new Map(d.refused.flatMap((r) => r.nodes.map((node) => [node, r.status] as const)));
  const feasible = new Set(d.feasible);
  return (node) => (feasible.has(node) ? undefined : (own.get(node) ?? d.otherwise));
}

/** Drops what was read from the node, because it may have changed since the decision. */
function withoutNodeFacts({ kind, subject, fields }: Finding): Finding<never> {
  return { kind, subject: kind === 'taint' ? '' : subject, fields };
}

/** Returns as many of the best nodes as can have a card of their own. */
function bestNodes(decision: Decision): string[] {
  return rankingOf(decision)
    .slice(0, GROUPED_NODES_MIN)
    .map((i) => decision.feasible[i]!);
}

function withShownPods(facts: ScoreFacts, shown: (pod: PodRef) => ShownPod): ScoreFacts<ShownPod> {
  const shownCause = ({ pod, ...cause }: ScoreCause): ScoreCause<ShownPod> =>
    pod ? { ...cause, pod: shown(pod) } : cause;
  return {
    ...facts,
    requests: facts.requests.map((request) => ({ ...request, pod: shown(request.pod) })),
    requiredPods: facts.requiredPods.map(shownCause),
    causes: facts.causes.map(shownCause),
  };
}

/**
 * Returns a Pod's last decision. Verdicts and scores are the recorded ones; the facts behind them
 * are read from the scheduler's cache, if that is `unchanged` since the decision.
 */
export function decisionView(
  cluster: Cluster,
  key: string,
  unchanged: boolean,
): DecisionView | undefined {
  const actor = cluster.schedulers.find((s) => s.elector.leading);
  const pod = actor?.scheduler.info(key);
  if (!actor || !pod) return undefined;
  const { scheduler } = actor;
  const decision = scheduler.decision(key);
  const gate = decision ? undefined : whyOf(scheduler).gate(pod.pod);
  if (decision ? decision.outcome === 'error' : !gate) return undefined;
  const findings = whyOf(scheduler).findings(pod.pod);
  const statusOf = decision ? refusals(decision) : () => gate;
  const detailed = new Set(decision && unchanged ? bestNodes(decision) : []);
  const objects = storedObjects(cluster);
  const shown = (ref: PodRef): ShownPod => shownPod(objects, ref);
  const nodeOf = (name: string): NodeAtDecision => {
    const node = { name, controlPlane: cluster.isControlPlane(name) };
    const status = statusOf(name);
    if (!status) {
      if (!detailed.has(name)) return node;
      const room = findings.room(name);
      const facts = withShownPods(findings.scoreFacts(name), shown);
      return { ...node, facts, room: { ...room, pods: room.pods.map(shown) } };
    }
    const { pods, ...facts } = findings.of(name, status);
    const finding = unchanged
      ? { ...facts, ...(pods && { pods: pods.map(shown) }) }
      : withoutNodeFacts(facts);
    return { ...node, refusal: { status, finding } };
  };
  const victims = (decision?.preemption?.victims ?? []).map((victim) => {
    const info = scheduler.info(victim);
    return shown(info ? podRef(info) : { key: victim, owner: '' });
  });
  const disks = unchanged ? claimedDisks(objects, pod.pod) : [];
  return {
    pod: shown(podRef(pod)),
    uid: pod.uid,
    scheduler: actor.machine,
    nodes: findings.nodes.map(nodeOf),
    decision,
    requests: cpuAndMemory(pod.requests),
    scoredFields: findings.scoredFields,
    spreadKeys: (pod.pod.spec?.topologySpreadConstraints ?? []).map((c) => c.topologyKey ?? ''),
    ...placementRules(pod.pod.spec),
    packs: findings.packs,
    victims,
    ...(disks.length > 0 && { disks }),
  };
}
