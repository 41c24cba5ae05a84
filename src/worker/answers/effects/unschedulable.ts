import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import { isTerminalPhase } from '../../../engine/kubelet/podSpec.ts';
import type { Decision } from '../../../engine/scheduler/Decision.ts';
import { PodInfo } from '../../../engine/scheduler/framework/PodInfo.ts';
import type { Scheduler } from '../../../engine/scheduler/Scheduler.ts';
import { amountOf, roomOf } from '../../../engine/scheduler/why/rooms.ts';
import type { Amount, Ruled, Ruling, RulingOf } from '../../../protocol/effects.ts';
import type { Stored } from '../../read/ObjectSource.ts';
import { parseKey } from '../../../protocol/keys.ts';
import { fullNameOf } from '../../read/StoredObjects.ts';
import { schedulerOf } from '../../simulated/schedulerOf.ts';
import { podsUsage } from '../load/usageAnswers.ts';
import { judgedAs } from '../rulings/Judged.ts';
import type { NodeRefusal } from '../rulings/NodeRefusal.ts';
import { refusalsOf } from '../rulings/tryScheduling.ts';
import { otherRefusal } from './admission.ts';
import { CELLS_MAX, computedAmount, sharesOf, unitOf } from '../rulings/amounts.ts';
import { candidatesOf, NODES_MAX, selectorRuling, taintRuling } from './placement.ts';
import type { Snapshot } from './Snapshot.ts';

/** A Pod that some nodes have refused for lack of a resource. */
interface Shortage {
  readonly pod: PodInfo;
  readonly resource: string;
  readonly nodes: readonly string[];
  /** The time of the decision, µs. */
  readonly at: number;
}

type ByKind<Value> = Partial<Record<NodeRefusal['kind'], Value>>;

const DRAWN_AS: ByKind<Ruling['rule']> = {
  resources: 'room',
  selector: 'nodeSelector',
  nodeAffinity: 'nodeSelector',
  taint: 'taint',
};

const POD_RULES: ByKind<RulingOf<'other'>['found']['podRule']> = {
  repelled: 'repelled',
  antiAffinity: 'antiAffinity',
  podAffinity: 'affinity',
  spread: 'spread',
  spreadLabel: 'spread',
};

/** A decision never changes, and judging it walks all nodes. */
const judged = new WeakMap<Decision, readonly Ruling[]>();

/** Returns a function that lists the Pods which the filters counted on a node when they refused a Pod. */
function countedPods(objects: Snapshot, scheduler: Scheduler, { pod, at }: Shortage) {
  const stored = (objects.cluster.machines.length > CELLS_MAX ? [] : objects.list('pods')) as Pod[];
  return (node: string): readonly PodInfo[] => {
    const bound = scheduler.cache.node(node)?.pods ?? [];
    // The filters count the Pods for which room is being made.
    const wasAhead = ({ key, uid, priority }: PodInfo): boolean =>
      uid !== pod.uid &&
      priority >= pod.priority &&
      scheduler.attempts(key).some((one) => one.at <= at && one.preemption?.nominated === node);
    const wasBound = ({ key }: PodInfo): boolean => (scheduler.decision(key)?.at ?? 0) <= at;
    const gone = stored
      .filter(({ spec, status }) => spec?.nodeName === node && !isTerminalPhase(status?.phase))
      .filter(({ metadata }) => !bound.some(({ uid }) => uid === metadata?.uid));
    return [
      ...gone.map((one) => new PodInfo(one)),
      ...bound.filter((one) => wasBound(one) || wasAhead(one)),
      ...scheduler.nominator.podsFor(node).filter(wasAhead),
    ];
  };
}

/** Returns what a Pod lacks on some nodes, with the one that lacks the least first. */
export function roomRuling(
  objects: Snapshot,
  scheduler: Scheduler,
  shortage: Shortage,
  subject: Ruled,
): RulingOf<'room'> | undefined {
  const { pod, resource, nodes } = shortage;
  const podsOn = countedPods(objects, scheduler, shortage);
  const unit = unitOf(resource);
  const amount = (value: number): Amount => computedAmount(value / unit, resource);
  const share = (one: PodInfo): number =>
    resource === 'pods' ? 1 : amountOf(one.requests, resource);
  const tight = nodes
    .flatMap((name) => scheduler.cache.node(name) ?? [])
    .map((node) => {
      const pods = podsOn(node.name);
      const { has, asks } = roomOf(pod, node, resource);
      const taken = pods.reduce((sum, one) => sum + share(one), 0);
      return { name: node.name, pods, has, taken, short: taken + asks - has };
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
    return {
      node: `Node/${name}`,
      allocatable: amount(has),
      requested: sharesOf(users, taken / unit, resource),
      short: amount(short),
      used: undefined,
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

/** Returns the rules of a decision, with the one that came nearest to a node first. `objects` are those of its moment. */
function rulingsOf(objects: Snapshot, scheduler: Scheduler, info: PodInfo): readonly Ruling[] {
  const { pod } = info;
  const { refused, message, at } = scheduler.decision(info.key)!;
  const subject = { ...objects.named(pod as Stored), count: 1, attempt: 'schedule' } as const;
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
  const workload = objects.present.get(subject.workload);
  const refusals = refusalsOf(scheduler.whySource, judgedAs(pod, workload), verdicts);
  const by = (rule: Ruling['rule']) =>
    refusals.find(({ kind }) => (DRAWN_AS[kind] ?? 'other') === rule);
  const full = verdicts.filter(({ plugin }) => plugin === 'NodeResourcesFit');
  const resource = by('room')?.subject;
  const shortage = resource && { pod: info, resource, at, nodes: full.map(({ node }) => node) };
  const room = shortage ? roomRuling(objects, scheduler, shortage, subject) : undefined;
  const selector = by('nodeSelector') && selectorRuling(placing);
  const taint = by('taint') && taintRuling(placing);
  const withCause = (ruling: Ruling): Ruling => {
    const { field } = by(ruling.rule) ?? {};
    return { ...ruling, cause: field && { object: subject.workload, field } };
  };
  // A selector that some node matches is not the reason by itself.
  const isMet = selector?.found.nodes.some(({ passes }) => passes) === true;
  const known = (isMet ? [room, taint, selector] : [selector, room, taint])
    .filter((ruling) => ruling !== undefined)
    .map(withCause);
  const stated = otherRefusal(subject, { code: 0, reason: 'FailedScheduling' }, message);
  const [podRule] = refusals.flatMap(({ kind }) => POD_RULES[kind] ?? []);
  const other = withCause({ ...stated, found: { ...stated.found, podRule } });
  // The filters that are not drawn come later, except for the one that skips cordoned nodes.
  const isNearer = refusals.some(({ kind }) => kind !== 'cordon' && !DRAWN_AS[kind]);
  // The other rules would show as passed on nodes that cannot reach the Pod's volume.
  if (!shortage && verdicts.some(({ plugin }) => plugin.startsWith('Volume'))) return [other];
  if (isNearer || (isMet && !shortage && !taint)) return [other, ...known];
  return known.length > 0 ? known : [other];
}

/** Adds what the nodes' Pods use now, which the scheduler does not look at. */
export function withUsage({ cluster }: Snapshot, ruling: Ruling): Ruling {
  if (ruling.rule !== 'room') return ruling;
  const { resource } = ruling.required;
  const nodes = ruling.found.nodes.map((one) => {
    const used = podsUsage(cluster, parseKey(one.node).name, resource);
    if (used === undefined) return one;
    return { ...one, used: computedAmount(used / unitOf(resource), resource) };
  });
  return { ...ruling, found: { nodes } };
}

/**
 * Returns the rules by which the scheduler has last refused the first of a workload's Pods that fit nowhere.
 * A Pod for which others are being preempted is not refused.
 */
export function unschedulableRulings(objects: Snapshot, pods: readonly Pod[]): readonly Ruling[] {
  const scheduler = schedulerOf(objects.cluster);
  const waiting = pods.filter((pod) => {
    if (pod.spec?.nodeName || pod.status?.nominatedNodeName) return false;
    const decision = scheduler?.decision(fullNameOf(pod));
    return decision?.outcome === 'unschedulable' && !decision.preemption;
  });
  const info = waiting[0] && scheduler?.info(fullNameOf(waiting[0]));
  if (!scheduler || !info) return [];
  const decision = scheduler.decision(info.key)!;
  const rulings = judged.get(decision) ?? rulingsOf(objects.after(decision.at), scheduler, info);
  judged.set(decision, rulings);
  return rulings.map((one) =>
    withUsage(objects, { ...one, subject: { ...one.subject, count: waiting.length } }),
  );
}
