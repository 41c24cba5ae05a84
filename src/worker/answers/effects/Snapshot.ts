import type { Lease } from '../../../engine/api/coordination/lease/fields.ts';
import type { Node } from '../../../engine/api/core/node/fields.ts';
import { prefixEnd, prefixOf } from '../../../engine/apiserver/storage.ts';
import type { Cluster } from '../../../engine/Cluster.ts';
import type { Named } from '../../../protocol/effects.ts';
import type { Stored } from '../../read/ObjectSource.ts';
import type { StoredObjects } from '../../read/StoredObjects.ts';
import { objectKey } from '../../read/StoredObjects.ts';
import { workloadOf } from '../../read/workloadOf.ts';
import { objectIn, storedObjects } from '../../simulated/EtcdSource.ts';
import { newestMember } from '../../simulated/newestMember.ts';
import { sourceOf } from '../../simulated/sourceOf.ts';
import { timeOf } from '../diagnosis/times.ts';
import type { ServerView } from '../rulings/tryAdmission.ts';

/** Bounds the work for one list in a large cluster. */
const LISTED_MAX = 5000;

/** The objects of a cluster at a revision of etcd, or now. A compacted revision counts as now. */
export class Snapshot {
  readonly cluster: Cluster;
  /** The objects as they are now. */
  readonly present: StoredObjects;
  readonly #revision: number;
  #nodes: readonly Node[] | undefined;

  constructor(cluster: Cluster, revision = 0, present = storedObjects(cluster)) {
    this.cluster = cluster;
    this.present = present;
    this.#revision = revision >= newestMember(cluster).state.compacted ? revision : 0;
  }

  at(revision: number): Snapshot {
    return new Snapshot(this.cluster, revision, this.present);
  }

  /** Returns the objects as they were when one of them was last written. */
  atWriteOf(resource: string, name: string): Snapshot {
    const { store } = newestMember(this.cluster);
    const [kv] = store.range(prefixOf(resource, '') + name, undefined, 1, 0).kvs;
    return this.at(kv?.modRevision ?? 0);
  }

  /** Returns the objects just after a time. etcd's history has no times, but a Lease is renewed at least every 2 s. */
  after(time: number): Snapshot {
    const { history } = newestMember(this.cluster).state;
    let revision = 0;
    for (let i = history.end - 1; i >= history.first; i--) {
      const change = history.at(i)!;
      const { renewTime } = (objectIn(change.kv) as Lease | undefined)?.spec ?? {};
      if (renewTime === undefined) continue;
      if (timeOf(renewTime) <= time) break;
      ({ revision } = change);
    }
    return this.at(revision);
  }

  /** `name` is `default/web` or `worker-1`. */
  get(resource: string, name: string): Stored | undefined {
    return this.#range(prefixOf(resource, '') + name, undefined)[0];
  }

  /** Returns the objects of a resource in a Namespace, or in all, the oldest first. */
  list(resource: string, namespace = ''): readonly Stored[] {
    const prefix = prefixOf(resource, namespace);
    return this.#range(prefix, prefixEnd(prefix));
  }

  get server(): ServerView {
    return {
      settings: sourceOf(this.cluster).internals?.deciders?.serverSettings(),
      get: (resource, namespace, name) =>
        this.get(resource, namespace ? `${namespace}/${name}` : name),
      list: (resource, namespace) =>
        this.list(resource, namespace).toSorted((a, b) => (objectKey(a) < objectKey(b) ? -1 : 1)),
    };
  }

  /** Returns the nodes by name. */
  nodes(): readonly Node[] {
    return (this.#nodes ??= (this.list('nodes') as readonly Node[]).toSorted((a, b) =>
      a.metadata!.name! < b.metadata!.name! ? -1 : 1,
    ));
  }

  /** Returns the keys of an object and of its workload. */
  named(object: Stored): Named {
    return { key: objectKey(object), workload: objectKey(workloadOf(this.present, object)) };
  }

  #range(key: string, end: string | undefined): readonly Stored[] {
    const { kvs } = newestMember(this.cluster).store.range(key, end, LISTED_MAX, this.#revision);
    return kvs
      .toSorted((a, b) => a.createRevision - b.createRevision)
      .flatMap((kv) => objectIn(kv) ?? []);
  }
}
