import type { KubeEvent } from '../../../engine/api/core/event/fields.ts';
import type { KubeObject } from '../../../engine/api/meta/ObjectMeta.ts';
import type { Cluster } from '../../../engine/Cluster.ts';
import { objectKey } from '../../read/StoredObjects.ts';
import { newestMember } from '../../simulated/newestMember.ts';

/** The moment from which on something counts as new. */
export interface Since {
  /** Virtual time, µs. */
  readonly at: number;
  /** Revision of the store. */
  readonly revision: number;
}

export type Typed = KubeObject & { readonly kind?: string };

/** The stored objects that a preview reads. */
export interface Stored {
  readonly byKey: ReadonlyMap<string, Typed>;
  /** Objects by the uid of an owner. */
  readonly owned: ReadonlyMap<string, readonly Typed[]>;
  /** Events written since the moment. */
  readonly events: readonly KubeEvent[];
}

/** Reads the whole store once. */
export function readStored(cluster: Cluster, since: Since): Stored {
  const byKey = new Map<string, Typed>();
  const owned = new Map<string, Typed[]>();
  const events: KubeEvent[] = [];
  newestMember(cluster).state.kvs.range('/registry/', '/registry0', (kv) => {
    const o = kv.value as Typed;
    if (o.kind === 'Event') {
      if (kv.modRevision > since.revision) events.push(o as KubeEvent);
      return;
    }
    byKey.set(objectKey(o), o);
    for (const { uid = '' } of o.metadata?.ownerReferences ?? []) {
      const siblings = owned.get(uid);
      if (siblings) siblings.push(o);
      else owned.set(uid, [o]);
    }
  });
  return { byKey, owned, events };
}
