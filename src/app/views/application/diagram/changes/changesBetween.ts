import type {
  Application,
  AppNamespace,
  AppWorkload,
} from '../../../../../protocol/application.ts';
import type { Effects, WrittenField } from '../../../../../protocol/effects.ts';
import type { Existence, ValueChange } from '../../../../base/draw/change.ts';
import type { FieldChange, ObjectChange } from '../layout/Changes.ts';
import { namespaceKey } from '../layout/keys.ts';

/** What is known about two states besides their facts. */
export interface Comparison {
  /** Two moments of one cluster are matched by uid. Two runs are matched by name, and their Pods by slot. */
  readonly of: 'moments' | 'runs';
  readonly written: readonly { readonly key: string; readonly fields: readonly WrittenField[] }[];
  readonly deleted?: Effects['deleted'];
  /** Their names. The facts cannot tell, because they also leave out a Namespace that is only empty. */
  readonly deletedNamespaces?: readonly string[] | undefined;
  /** Objects are new even if the earlier state has none. */
  readonly marksFirst?: boolean;
}

interface Drawn {
  readonly key: string;
  readonly uid: string;
  /** Set for a workload. */
  readonly workload?: AppWorkload;
  /** Set for a controller's Pod. */
  readonly owner?: string;
}

const policiesOf = ({ ingress, egress }: AppWorkload) =>
  [ingress, egress].flatMap((gate) => gate?.policies ?? []);

function drawnIn(ns: AppNamespace, of: Comparison['of']): Drawn[] {
  const { gateways = [], routes = [], grants = [] } = ns.gatewayApi ?? {};
  // A CronJob's Pods come and go without any change.
  const hasOwnPods = ({ kind }: AppWorkload): boolean =>
    of === 'moments' && kind !== 'Pod' && kind !== 'CronJob';
  return [
    ...[ns.entrances, ns.services, ns.shelf, gateways, routes, grants].flat(),
    ...ns.workloads.flatMap((workload) => [
      { key: workload.key, uid: workload.uid, workload },
      ...policiesOf(workload),
      ...(workload.gauge ? [workload.gauge] : []),
      ...(hasOwnPods(workload) ? workload.pods : []).map(({ key, uid }) => ({
        key,
        uid,
        owner: workload.key,
      })),
    ]),
  ];
}

/** Returns the keys of the objects whose fields get marks. A controller's Pods are not among them. */
export function writableKeys({ namespaces }: Application): string[] {
  return [...new Set(namespaces.flatMap((ns) => drawnIn(ns, 'runs')).map(({ key }) => key))];
}

/** A policy or an autoscaler is drawn as a part of its card, so the card says that it is gone. */
function lostParts(was: AppWorkload, now: AppWorkload): FieldChange[] {
  const kept = new Set(policiesOf(now).map(({ name }) => name));
  const policies = new Set(policiesOf(was).flatMap(({ name }) => (kept.has(name) ? [] : name)));
  const lost = (name: string, value: string) => ({ path: name, name, was: value, now: '' });
  return [
    ...[...policies].map((name) => lost('NetworkPolicy', name)),
    ...(was.gauge && !now.gauge ? [lost('HPA', was.gauge.name)] : []),
  ];
}

function changeOf(was: Drawn, now: Drawn, written: readonly WrittenField[]): ObjectChange {
  const fields = written.map(({ path, name, before = '', after = '' }) => ({
    path,
    name,
    was: before,
    now: after,
  }));
  const [a, b] = [was.workload, now.workload];
  if (!a || !b) return { fields };
  // The count follows from `replicas`, which has its own mark.
  const isMarked = a.ready !== b.ready && a.wanted === b.wanted && b.job === undefined;
  const ready = isMarked ? { was: `${a.ready}`, now: `${b.ready}` } : undefined;
  return { fields: [...fields, ...lostParts(a, b)], ready };
}

/** Returns why an object is gone. Without the action's effects, a Pod's workload tells it. */
function whyGone(
  { uid, owner = '' }: Drawn,
  [before, after]: readonly ReadonlyMap<string, Drawn>[],
  { deleted }: Comparison,
): Existence {
  const why = deleted?.find((object) => object.uid === uid)?.why;
  if (why) return why === 'owner' ? 'deleted' : why;
  const [was, now] = [before!.get(owner)?.workload, after!.get(owner)?.workload];
  if (!was || !now) return 'deleted';
  if (now.pods.some((pod) => !before!.has(pod.key))) return 'replaced';
  return now.wanted < was.wanted ? 'scaled' : 'deleted';
}

/** Marks the address of each Pod that is gone although it was called, and that of its replacement. */
function markAddresses(was: AppWorkload, now: AppWorkload, changes: Map<string, ObjectChange>) {
  const onlyIn = (own: AppWorkload, other: AppWorkload) =>
    own.pods.filter(({ uid }) => !other.pods.some((pod) => pod.uid === uid));
  const mark = (key: string, address: ValueChange): void => {
    const change = changes.get(key);
    if (change) changes.set(key, { ...change, address: { ...change.address, ...address } });
  };
  const called = onlyIn(was, now).filter(({ address }) => address);
  for (const { key, address } of called) mark(key, { was: address });
  for (const { key, ip } of called.length > 0 ? onlyIn(now, was) : [])
    if (ip) mark(key, { now: ip });
}

/** Returns the keys of the Namespaces that were drawn and have been deleted. A terminating one still has objects. */
function goneFrames(earlier: Application, later: Application, deleted: readonly string[] = []) {
  const has = ({ namespaces }: Application, name: string) =>
    namespaces.some((ns) => ns.name === name);
  return deleted.filter((name) => has(earlier, name) && !has(later, name)).map(namespaceKey);
}

/**
 * Returns how the objects of a state differ from those of an earlier one. A new workload is marked once, and not
 * its Pods. Nothing is marked where the earlier state had nothing to compare with.
 */
export function changesBetween(
  earlier: Application,
  later: Application,
  comparison: Comparison,
): Map<string, ObjectChange> {
  const namespaces = [...earlier.namespaces, ...later.namespaces];
  const folded = new Set(namespaces.flatMap(({ name, complete }) => (complete ? [] : name)));
  const states = [earlier, later].map((state) => {
    const open = state.namespaces.filter(({ name }) => !folded.has(name));
    return new Map(open.flatMap((ns) => drawnIn(ns, comparison.of)).map((one) => [one.key, one]));
  });
  const [before, after] = states as [Map<string, Drawn>, Map<string, Drawn>];
  const changes = new Map<string, ObjectChange>();
  if (before.size === 0 && !comparison.marksFirst) return changes;
  const written = new Map(comparison.written.map(({ key, fields }) => [key, fields]));
  const isMoment = comparison.of === 'moments';
  const isOther = (key: string): boolean =>
    !before.has(key) || (isMoment && before.get(key)!.uid !== after.get(key)!.uid);
  for (const [key, now] of after) {
    const was = before.get(key);
    if (now.owner && isOther(now.owner)) continue;
    if (!was || isOther(key)) {
      changes.set(key, { is: was ? 'replaced' : 'new', fields: [] });
      continue;
    }
    const change = changeOf(was, now, written.get(key) ?? []);
    if (change.ready ?? change.fields.length > 0) changes.set(key, change);
  }
  for (const [key, was] of isMoment ? before : [])
    if (!after.has(key)) changes.set(key, { is: whyGone(was, states, comparison), fields: [] });
  for (const key of isMoment ? goneFrames(earlier, later, comparison.deletedNamespaces) : [])
    changes.set(key, { is: 'deleted', fields: [] });
  for (const [key, { workload }] of isMoment ? after : []) {
    const former = before.get(key)?.workload;
    if (former && workload) markAddresses(former, workload, changes);
  }
  return changes;
}
