import type { RecordedCommand } from '../../../engine/api/ClusterCommand.ts';
import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import { templateOf } from '../../../engine/api/helpers/podTemplate.ts';
import { DEFAULTS_ANNOTATION } from '../../../engine/apiserver/admission/limitRanger.ts';
import type { Change } from '../../../engine/etcd/mvcc/Store.ts';
import type { Ruling } from '../../../protocol/effects.ts';
import type { Stored } from '../../read/ObjectSource.ts';
import { objectKey } from '../../read/StoredObjects.ts';
import { requested } from '../../run/lastAction.ts';
import { objectIn, resourceAt } from '../../simulated/EtcdSource.ts';
import { podFrom } from '../rulings/Judged.ts';
import { targetKey } from './actions.ts';
import { CELLS_MAX } from '../rulings/amounts.ts';
import type { ObjectChange } from './ObjectChange.ts';
import { joinChanges } from './ObjectChange.ts';
import { defaultRuling, leftServiceRuling, placedRulings, priorityRuling } from './podRulings.ts';
import { sentObject } from './refusedRequest.ts';
import type { Snapshot } from './Snapshot.ts';
import { securityWarning } from './warnings.ts';

/** Controllers keep these up to date whatever the user does, so only the user's own writes to them count. */
const ROUTINE = new Set(
  'events leases endpoints endpointslices controllerrevisions replicasets resourcequotas serviceaccounts configmaps ipaddresses csinodes'.split(
    ' ',
  ),
);

/** Limits for the indirect changes that are kept, and for the workloads whose rules are read. */
const CHANGES_MAX = 2000;
const WORKLOADS_MAX = 20;

/** The Pods of a workload that have got a node, and the revision at which the first did. */
interface Placed {
  readonly revision: number;
  readonly pods: Pod[];
}

/** Collects the writes to etcd that follow from one action, and the rules that had a part in them. */
export class ChangeLog {
  /** By uid. */
  readonly changes = new Map<string, ObjectChange>();
  /** By rule and object or workload. */
  readonly rulings = new Map<string, Ruling>();
  readonly #targets = new Map<RecordedCommand, string>();
  readonly #placed = new Map<string, Placed>();
  /** The workloads of `#placed` that have new Pods. */
  readonly #unjudged = new Set<string>();

  /** Takes a write that follows from a command. */
  take(present: Snapshot, { revision, type, kv, prev }: Change, command: RecordedCommand): void {
    const resource = resourceAt(kv.key);
    const old = objectIn(prev);
    const object = type === 'PUT' ? objectIn(kv) : old;
    if (!object || resource === '' || resource === 'events') return;
    const uid = object.metadata?.uid ?? '';
    const known = this.changes.get(uid);
    const isDirect = isAimedAt(
      this.#targetOf(present, command),
      object,
      known ? known.before : old,
    );
    if (!isDirect && !known && (ROUTINE.has(resource) || this.changes.size >= CHANGES_MAX)) return;
    const ends = type === 'DELETE' || object.metadata?.deletionTimestamp !== undefined;
    const isGone = ends && (isDirect || old?.metadata?.deletionTimestamp === undefined);
    const named = known ?? present.named(object);
    const change = { key: named.key, workload: named.workload, uid, before: old, isGone, isDirect };
    const writes = { first: object, latest: object, from: revision, to: revision };
    this.changes.set(uid, joinChanges(known, { ...change, ...writes }));
    if (ends) return;
    const objects = present.at(revision);
    const isWhole = command.command.do === 'request' && !requested(command.command).subresource;
    if (isDirect && !known && isWhole)
      this.#note(named.workload, securityWarning(objects, old, object));
    if (object.kind !== 'Pod') return;
    if (!old) this.#created(objects, object, isDirect ? command : undefined);
    else this.#updated(objects, old as Pod, object as Pod, revision);
    if (old && isDirect) this.#note(named.key, leftServiceRuling(objects, old, object));
  }

  /** Reads the rules behind the placements that `take` has seen. It lists all nodes, so it runs once for many. */
  judgePlacements(present: Snapshot): void {
    for (const workload of this.#unjudged) {
      const { revision, pods } = this.#placed.get(workload)!;
      for (const ruling of placedRulings(present.at(revision), pods)) this.#note(workload, ruling);
    }
    this.#unjudged.clear();
  }

  /** Returns the key of the object that a request is aimed at, or ''. */
  #targetOf({ present }: Snapshot, command: RecordedCommand): string {
    if (command.command.do !== 'request') return '';
    const target = this.#targets.get(command) ?? targetKey(present, command) ?? '';
    this.#targets.set(command, target);
    return target;
  }

  #created(objects: Snapshot, pod: Stored, direct: RecordedCommand | undefined): void {
    const { workload } = objects.named(pod);
    if (!pod.metadata?.annotations?.[DEFAULTS_ANNOTATION]) return;
    const known = this.rulings.get(`limitDefault ${workload}`);
    if (known) {
      const subject = { ...known.subject, count: known.subject.count + 1 };
      this.#note(workload, { ...known, subject });
      return;
    }
    const [owner] = objects.present.ownersOf(pod);
    const template = direct?.command.do === 'request' ? sentObject(direct.command) : owner;
    const asked = template && templateOf(template);
    const { namespace = '' } = pod.metadata;
    if (asked) this.#note(workload, defaultRuling(objects, pod, podFrom(asked, namespace)));
  }

  #updated(objects: Snapshot, old: Pod, pod: Pod, revision: number): void {
    const isNominated = pod.status?.nominatedNodeName && !old.status?.nominatedNodeName;
    if (isNominated && this.rulings.size < WORKLOADS_MAX) {
      // The victims may be deleted before the nomination is written.
      const before = objects.at(this.changes.get(pod.metadata?.uid ?? '')!.from);
      this.#note(objectKey(pod), priorityRuling(before, pod));
    }
    if (old.spec?.nodeName || !pod.spec?.nodeName) return;
    const { workload } = objects.named(pod as Stored);
    if (!this.#placed.has(workload) && this.#placed.size >= WORKLOADS_MAX) return;
    const placed = this.#placed.get(workload) ?? { revision, pods: [] };
    placed.pods.push(pod);
    this.#placed.set(workload, placed);
    // A rule that had no part in so many placements has none in the rest.
    const isRuled = ['nodeSelector', 'taint'].some((rule) =>
      this.rulings.has(`${rule} ${workload}`),
    );
    if (isRuled || placed.pods.length <= CELLS_MAX) this.#unjudged.add(workload);
  }

  #note(about: string, ruling: Ruling | undefined): void {
    if (ruling) this.rulings.set(`${ruling.rule} ${about}`, ruling);
  }
}

/** Returns whether a request's target is this very object. */
function isAimedAt(target: string, object: Stored, old: Stored | undefined): boolean {
  const key = objectKey(object);
  // A StatefulSet gives the name of a deleted Pod to the next one.
  if (!old && object.metadata?.ownerReferences?.some(({ controller }) => controller)) return false;
  // A request without a name deletes a collection, or creates an object with a generated name.
  return target.endsWith('/') ? key.startsWith(target) : key === target;
}
