import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import type { PodInfo } from '../../../engine/scheduler/framework/PodInfo.ts';
import type { Scheduler } from '../../../engine/scheduler/Scheduler.ts';
import { shortResource } from '../../../engine/scheduler/why/Findings.ts';
import { amountOf, roomOf } from '../../../engine/scheduler/why/rooms.ts';
import type { Amount, Ruled, Ruling, RulingOf } from '../../../protocol/effects.ts';
import type { Stored } from '../../read/ObjectSource.ts';
import { fullNameOf } from '../../read/StoredObjects.ts';
import { schedulerOf } from '../../simulated/schedulerOf.ts';
import { podsUsage } from '../load/usageAnswers.ts';
import { otherRefusal } from './admission.ts';
import { computedAmount, sharesOf } from './amounts.ts';
import { candidatesOf, NODES_MAX, selectorRuling, taintRuling } from './placement.ts';
import type { Snapshot } from './Snapshot.ts';

/** A Pod that some nodes have refused for lack of a resource. */
interface Shortage {
  readonly pod: PodInfo;
  readonly resource: string;
  readonly nodes: readonly string[];
}

function roomRuling(
  objects: Snapshot,
  scheduler: Scheduler,
  { pod, resource, nodes }: Shortage,
  subject: Ruled,
): RulingOf<'room'> | undefined {
  const unit = resource === 'cpu' ? 1000 : 1;
  const amount = (value: number): Amount => computedAmount(value / unit, resource);
  const share = (one: PodInfo): number =>
    resource === 'pods' ? 1 : amountOf(one.requests, resource);
  const tight = nodes
    .flatMap((name) => scheduler.cache.node(name) ?? [])
    .map((node) => {
      // The filters count the Pods for which room is being made.
      const ahead = scheduler.nominator
        .podsFor(node.name)
        .filter((one) => one.priority >= pod.priority && one.uid !== pod.uid);
      const { has, taken: bound, asks } = roomOf(pod, node, resource);
      const taken = ahead.reduce((sum, one) => sum + share(one), bound);
      return {
        name: node.name,
        pods: [...node.pods, ...ahead],
        has,
        taken,
        short: taken + asks - has,
      };
    })
    .filter(({ short }) => short > 0)
    .sort((a, b) => a.short - b.short)
    .slice(0, NODES_MAX);
  if (!tight[0]) return undefined;
  const found = tight.map(({ name, pods, has, taken, short }) => {
    const users = pods.map((one) => ({
      ...objects.named(one.pod as Stored),
      value: share(one) / unit,
    }));
    const used = podsUsage(objects.cluster, name, resource);
    return {
      node: `Node/${name}`,
      allocatable: amount(has),
      requested: sharesOf(users, taken / unit, resource),
      short: amount(short),
      used: used === undefined ? undefined : amount(used),
    };
  });
  return {
    rule: 'room',
    source: '',
    place: `Node/${tight[0].name}`,
    subject,
    required: { resource, asked: amount(share(pod)) },
    found: { nodes: found },
    outcome: 'refused',
    action: 0,
  };
}

/**
 * Returns the rules by which the scheduler has refused the first of a workload's Pods that fit nowhere.
 * The one that came nearest to a node is first. A Pod for which others are being preempted is not refused.
 */
export function unschedulableRulings(objects: Snapshot, pods: readonly Pod[]): readonly Ruling[] {
  const scheduler = schedulerOf(objects.cluster);
  const waiting = pods.filter((pod) => {
    if (pod.spec?.nodeName || pod.status?.nominatedNodeName) return false;
    const decision = scheduler?.decision(fullNameOf(pod));
    return decision?.outcome === 'unschedulable' && !decision.preemption;
  });
  const [pod] = waiting;
  const info = pod && scheduler?.info(fullNameOf(pod));
  if (!scheduler || !info) return [];
  const { refused, message } = scheduler.decision(info.key)!;
  const subject = {
    ...objects.named(pod as Stored),
    count: waiting.length,
    attempt: 'schedule',
  } as const;
  const placing = {
    pod,
    subject,
    nodes: objects.nodes(),
    chosen: new Set<string>(),
  };
  const meant = new Set(candidatesOf(placing).map((node) => node.metadata?.name));
  const verdicts = refused.flatMap(({ status, nodes }) =>
    nodes.filter((node) => meant.has(node)).map((node) => ({ ...status, node })),
  );
  const by = (plugin: string) => verdicts.filter((verdict) => verdict.plugin === plugin);
  const full = by('NodeResourcesFit');
  const resource = full[0] && shortResource(full[0].reasons[0] ?? '');
  const shortage = resource && { pod: info, resource, nodes: full.map(({ node }) => node) };
  const room = shortage ? roomRuling(objects, scheduler, shortage, subject) : undefined;
  const selector = by('NodeAffinity').length > 0 ? selectorRuling(placing) : undefined;
  const taint = by('TaintToleration').length > 0 ? taintRuling(placing) : undefined;
  const drawn = ['NodeResourcesFit', 'NodeAffinity', 'TaintToleration'];
  // A selector that some node matches is not the reason by itself.
  const isMet = selector?.found.nodes.some(({ passes }) => passes) === true;
  const known = (isMet ? [room, taint, selector] : [selector, room, taint]).filter(
    (ruling) => ruling !== undefined,
  );
  const other = otherRefusal(subject, { code: 0, reason: 'FailedScheduling' }, message);
  // The filters that are not drawn come later, except for the one that skips cordoned nodes.
  const isNearer = ({ plugin }: (typeof verdicts)[number]): boolean =>
    plugin !== 'NodeUnschedulable' && !drawn.includes(plugin);
  if (verdicts.some(isNearer) || (isMet && !shortage && !taint)) return [other, ...known];
  // A shortage that has ended since the last attempt blocks nothing.
  return known.length > 0 || shortage ? known : [other];
}
