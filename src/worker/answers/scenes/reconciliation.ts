import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import { SECOND } from '../../../engine/sim/time.ts';
import type { KeptPod, Reconciliation } from '../../../protocol/scenes.ts';
import type { ObjectSource, PastChange, Stored } from '../../read/ObjectSource.ts';
import { WORKLOAD_RESOURCES } from '../../../engine/api/helpers/podTemplate.ts';
import { controllerOf } from '../../rows/objectRow.ts';
import { podState } from '../../rows/podRow.ts';
import type { Run } from '../../run/Run.ts';
import { EtcdSource } from '../../simulated/EtcdSource.ts';
import { newestMember } from '../../simulated/newestMember.ts';
import { replayAround } from '../failover/replayAround.ts';
import { reasonIn } from '../rulings/messages.ts';
import type { Gap, Keeper, KeeperPast } from './gaps.ts';
import { counts, gapsIn, KEEPERS, keeperPast } from './gaps.ts';
import { passage } from './passage.ts';
import type { EventObject } from './ProbeRecorder.ts';
import type { RequestQuestion } from './RequestReplay.ts';

/** Names the first change of a Pod or a ReplicaSet (`default/web-1`) from a time on, and its request. */
interface GapQuestion extends RequestQuestion {
  readonly resource: string;
  readonly name: string;
  readonly at: number;
}

/** The times after the change at which a replay looks whether the gap is closed, s. */
const LOOKS = [1, 2, 4, 8, 16, 32, 48];

function keptPod(pod: Pod): KeptPod {
  const { status, class: podClass } = podState(pod);
  const { uid = '', name = '' } = pod.metadata ?? {};
  return { uid, name, node: pod.spec?.nodeName ?? '', status, class: podClass };
}

function ownerOf(source: ObjectSource, { metadata }: Stored): Keeper | undefined {
  const owner = metadata?.ownerReferences?.find((r) => r.controller);
  const of = WORKLOAD_RESOURCES.get(owner?.kind ?? '');
  const found = owner && of ? source.entry(of, `${metadata!.namespace}/${owner.name}`) : undefined;
  return found?.object.metadata?.uid === owner?.uid ? found?.object : undefined;
}

/** Returns the first change after a revision that creates the object, deletes it or begins to. */
function changeOf(source: ObjectSource, q: GapQuestion, after: number): PastChange | undefined {
  let first: PastChange | undefined;
  source.history((change) => {
    const { resource, old, object, revision } = change;
    const { namespace, name } = (object ?? old)!.metadata ?? {};
    const turns =
      !old || !object || old.metadata?.deletionTimestamp !== object.metadata?.deletionTimestamp;
    if (revision > after && turns && resource === q.resource && `${namespace}/${name}` === q.name)
      first = change;
    return revision > after;
  });
  return first;
}

/** Returns the newest version of each Pod that has counted, up to a revision. */
function podsUntil({ pods, turns }: KeeperPast, revision: number): ReadonlyMap<string, Pod> {
  const found = new Map(pods.map((pod) => [pod.metadata!.uid!, pod]));
  for (const { change } of turns) {
    if (change.revision > revision) break;
    if (change.resource !== 'pods') continue;
    if (change.object) found.set(change.object.metadata!.uid!, change.object as Pod);
    else found.delete(change.old!.metadata!.uid!);
  }
  return found;
}

function lossOf(run: Run, { old, object }: PastChange): Reconciliation['lost'][number] {
  const pod = keptPod(old as Pod);
  if (object && !object.metadata?.deletionTimestamp)
    return { ...pod, how: controllerOf(object) === controllerOf(old!) ? 'ended' : 'released' };
  const path = `/namespaces/${old!.metadata!.namespace}/pods/${pod.name}`;
  const isAsked = run
    .commandsFrom(0)
    .some(({ command: c }) => c.do === 'request' && c.method === 'DELETE' && c.path.endsWith(path));
  return { ...pod, how: isAsked ? 'kubectl' : 'deleted' };
}

function podFacts(past: KeeperPast, keeper: Keeper, { opening, closing }: Gap) {
  const opened = opening.at(-1)?.change.revision ?? closing[0]!.change.revision - 1;
  const present = [...podsUntil(past, opened).values()]
    .filter((pod) => counts(pod, keeper))
    .map(keptPod);
  const created = closing.filter((t) => !t.change.old).map((t) => keptPod(t.change.object as Pod));
  const removed = closing.flatMap((t) => t.change.old?.metadata?.uid ?? []);
  const newest = new Map([...present, ...created].map((pod) => [pod.uid, pod]));
  for (const { object, resource } of past.turns.map((t) => t.change)) {
    const uid = object?.metadata?.uid ?? '';
    if (resource === 'pods' && newest.has(uid) && !object!.metadata!.deletionTimestamp)
      newest.set(uid, keptPod(object as Pod));
  }
  const atLast = podsUntil(past, closing.at(-1)?.change.revision ?? 0);
  const isInTurn = created.some(({ uid }) => atLast.get(uid)?.status?.phase !== 'Pending');
  return { present, created, removed, isInTurn, settled: [...newest.values()] };
}

/** Counts the Pods of the other ReplicaSets with the same owner, which have some during a rollout. */
function otherSetsOf(
  source: ObjectSource,
  keeper: Keeper,
  past: KeeperPast,
  { opening, closing }: Gap,
): Reconciliation['otherSets'] {
  const { uid, namespace } = keeper.metadata!;
  const owner = controllerOf(keeper);
  const others = source
    .entries('replicasets', `${namespace}/`)
    .filter(
      ({ object }) =>
        owner !== '' && controllerOf(object) === owner && object.metadata!.uid !== uid,
    )
    .map(({ object }) => ({ set: object, own: keeperPast(source, object) }));
  const countsAt = (revision: number): number[] =>
    others
      .map(
        ({ set, own }) =>
          [...podsUntil(own, revision).values()].filter((pod) => counts(pod, set)).length,
      )
      .filter((pods) => pods > 0);
  const opened = (opening.at(-1) ?? closing[0]!).change.revision;
  const created = new Set(closing.map(({ change }) => change.object?.metadata?.uid));
  const last = past.turns.findLast(
    ({ change }) => change.object && created.has(change.object.metadata?.uid),
  );
  return { opened: countsAt(opened), settled: countsAt(last?.change.revision ?? opened) };
}

/** Returns the message of a keeper's newest Event about a refused Pod, without the Pod's name. */
function refusalOf(source: ObjectSource, { metadata }: Keeper): string {
  const events = source
    .entries('events', `${metadata!.namespace}/${metadata!.name}.`)
    .toSorted((a, b) => a.revision - b.revision)
    .map((e) => e.object as EventObject);
  const refused = events.findLast(
    (e) => e.reason === 'FailedCreate' && e.involvedObject?.uid === metadata!.uid,
  );
  return reasonIn(refused?.message ?? '');
}

/** Returns the facts of a keeper's last gap that has begun up to a revision. */
function gapAt(
  run: Run,
  source: ObjectSource,
  keeper: Keeper | undefined,
  revision: number,
): Reconciliation | undefined {
  if (!keeper?.kind || !KEEPERS.has(keeper.kind) || keeper.metadata?.deletionTimestamp)
    return undefined;
  const past = keeperPast(source, keeper);
  const gap = gapsIn(past.turns).findLast(
    (g) => (g.opening[0] ?? g.closing[0]!).change.revision <= revision,
  );
  if (!gap) return undefined;
  const changes = gap.opening.map((t) => t.change);
  const own = changes.find((c) => c.resource !== 'pods');
  const deployment = keeper.kind === 'ReplicaSet' ? ownerOf(source, keeper) : undefined;
  return {
    namespace: keeper.metadata!.namespace!,
    kind: keeper.kind,
    field: KEEPERS.get(keeper.kind)!,
    wanted: (gap.opening.at(-1) ?? gap.closing[0]!).wanted,
    workload: (deployment ?? keeper).metadata!.name!,
    deployment: deployment && {
      replicas: deployment.spec?.replicas ?? 1,
      ...(own && { did: own.old ? ('scaled' as const) : ('created' as const) }),
    },
    otherSets: otherSetsOf(source, keeper, past, gap),
    lost: changes
      .filter((c) => c.resource === 'pods' && counts(c.old, keeper))
      .map((c) => lossOf(run, c)),
    refusal: gap.closing.length > 0 ? '' : refusalOf(source, keeper),
    ...podFacts(past, keeper, gap),
  };
}

/** Returns the keeper that a change is about: the owner of its Pod, or its object. */
function keeperOf(source: ObjectSource, { resource, object, old }: PastChange): Keeper | undefined {
  const subject = (object ?? old)!;
  const { namespace, name } = subject.metadata!;
  if (resource === 'pods') return ownerOf(source, subject);
  return source.entry(resource, `${namespace}/${name}`)?.object;
}

/** Returns the keeper whose new Pod a request has failed to create. The Pod has its name with another end. */
function refusedKeeper(run: Run, source: ObjectSource, q: GapQuestion): Keeper | undefined {
  const { refusedAt, verb, namespace, name = '' } = passage(run, q) ?? {};
  if (!refusedAt || verb !== 'create') return undefined;
  const key = `${namespace}/${name.replace(/-[^-]*$/, '')}`;
  return [...KEEPERS.keys()]
    .map((kind) => source.entry(WORKLOAD_RESOURCES.get(kind)!, key)?.object)
    .find((keeper) => keeper && refusalOf(source, keeper) !== '');
}

function isSettled({ wanted, present, created, removed, settled }: Reconciliation): boolean {
  const isUnderWay = (pod: KeptPod): boolean => pod.class === 'waiting' || pod.class === 'progress';
  const isNew = (pod: KeptPod): boolean => created.some(({ uid }) => uid === pod.uid);
  const isClosed = present.length + created.length - removed.length === wanted;
  return isClosed && !settled.some((pod) => isNew(pod) && isUnderWay(pod));
}

/** Replays the gap that a change belongs to on a copy of the cluster; undefined if no controller keeps the Pod. */
export function reconciliation(run: Run, question: GapQuestion): Reconciliation | undefined {
  const copy = replayAround(run, question.at - 1, Infinity);
  const source = new EtcdSource(copy.cluster);
  const { revision } = newestMember(copy.cluster).state;
  let found: Reconciliation | undefined;
  for (const seconds of LOOKS) {
    while (copy.step(question.at + seconds * SECOND));
    const change = changeOf(source, question, revision);
    const refused =
      change || seconds > LOOKS[0]! ? undefined : refusedKeeper(run, source, question);
    if (refused) return gapAt(run, source, refused, revision);
    const gap = change && gapAt(run, source, keeperOf(source, change), change.revision);
    if (change && (!gap || isSettled(gap))) return gap ?? found;
    found = gap;
  }
  return found;
}
