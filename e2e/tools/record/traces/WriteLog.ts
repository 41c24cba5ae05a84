import { apiPath } from '../../../../src/engine/api/apiPath.ts';
import type { Pod } from '../../../../src/engine/api/core/pod/fields.ts';
import { KINDS } from '../../../../src/engine/api/kinds.ts';
import type { KubeObject } from '../../../../src/engine/api/meta/ObjectMeta.ts';
import type { Write } from '../../../../src/tooling/testing/golden/TracesTimeline.ts';
import type { ApiClient } from '../cluster/ApiClient.ts';
import type { AuditedWrite } from '../cluster/audit.ts';
import { secondsBetween } from '../cluster/Scenario.ts';

interface Seen extends Pick<Write, 'object' | 'old' | 'isRemoved'> {
  readonly resource: string;
  /** Milliseconds since the epoch. */
  readonly at: number;
}

const revisionOf = (s: Seen): number => Number(s.object.metadata?.resourceVersion);
const nodeOf = (pod: KubeObject | undefined): unknown => (pod as Pod | undefined)?.spec?.nodeName;

/**
 * Returns the request behind a write. Most responses carry the new resourceVersion; those to a
 * binding, an eviction and a deletion do not.
 */
function requestOf(seen: Seen, audit: readonly AuditedWrite[]): AuditedWrite | undefined {
  const { object, old, isRemoved, resource, at } = seen;
  const { namespace = '', name, resourceVersion } = object.metadata ?? {};
  const own = audit.filter(
    (w) =>
      w.resource === resource &&
      w.namespace === namespace &&
      (w.name === name || w.name === '') &&
      w.began <= at,
  );
  const answered = own.find((w) => w.resourceVersion === resourceVersion);
  if (answered) return answered;
  if (old && nodeOf(old) !== nodeOf(object)) return own.findLast((w) => w.did === 'create binding');
  const isDeletion = (w: AuditedWrite): boolean => /^delete|eviction/.test(w.did);
  if (isRemoved && old?.metadata?.finalizers) return own.findLast((w) => !isDeletion(w));
  if (isRemoved && resource === 'namespaces') return own.at(-1);
  // The response to the deletion of a collection is the list from before it.
  const mayHaveMarked = (w: AuditedWrite): boolean =>
    w.name === '' || revisionOf(seen) <= Number(w.resourceVersion ?? Infinity);
  return own.findLast((w) => isDeletion(w) && (isRemoved || mayHaveMarked(w)));
}

/** Collects the writes to all objects of a real cluster. */
export class WriteLog {
  readonly #seen: Seen[] = [];

  /** Opens the watches. `onObject` gets each object as it arrives. */
  async follow(api: ApiClient, onObject: (object: KubeObject) => void): Promise<void> {
    const last = new Map<string | undefined, KubeObject>();
    for (const kind of KINDS) {
      await api.watch(apiPath(kind, ''), ({ type, object: sent }) => {
        const object = sent as KubeObject;
        const uid = object.metadata?.uid;
        const isRemoved = type === 'DELETED';
        this.#seen.push({
          object,
          old: last.get(uid),
          isRemoved,
          resource: kind.resource,
          at: Date.now(),
        });
        last.set(uid, object);
        onObject(object);
      });
    }
  }

  /** Returns the writes since `zero` in the order of the store, each with its request. */
  since(zero: number, audit: readonly AuditedWrite[]): readonly Write[] {
    const writes = this.#seen
      .filter((s) => s.at >= zero)
      .sort((a, b) => revisionOf(a) - revisionOf(b));
    return writes.map((seen) => {
      const asked = requestOf(seen, audit);
      return {
        ...seen,
        asked,
        t: secondsBetween(zero, Math.min(seen.at, asked?.ended ?? Infinity)),
      };
    });
  }
}
