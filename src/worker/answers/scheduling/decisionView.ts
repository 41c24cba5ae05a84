import type { Cluster } from '../../../engine/Cluster.ts';
import type { Decision } from '../../../engine/scheduler/Decision.ts';
import type { PluginStatus } from '../../../engine/scheduler/framework/PluginStatus.ts';
import type { Finding, PodRef } from '../../../engine/scheduler/why/Finding.ts';
import { podRef } from '../../../engine/scheduler/why/rooms.ts';
import { whyOf } from '../../../engine/scheduler/why/SchedulerWhy.ts';
import type { DecisionView, NodeAtDecision, ShownPod } from '../../../protocol/scheduling.ts';
import { storedObjects } from '../../simulated/EtcdSource.ts';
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
  const feasible = new Set(decision?.feasible);
  const objects = storedObjects(cluster);
  const shown = (ref: PodRef): ShownPod => shownPod(objects, ref);
  const nodeOf = (name: string): NodeAtDecision => {
    const node = { name, controlPlane: cluster.isControlPlane(name) };
    const status = statusOf(name);
    if (!status) {
      const room = unchanged && feasible.has(name) && findings.room(name);
      return room ? { ...node, room: { ...room, pods: room.pods.map(shown) } } : node;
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
  return {
    pod: shown(podRef(pod)),
    uid: pod.uid,
    scheduler: actor.machine,
    nodes: findings.nodes.map(nodeOf),
    decision,
    requestFields: findings.requestFields,
    victims,
  };
}
