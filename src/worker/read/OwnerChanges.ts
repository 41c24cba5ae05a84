import type { ObjectRow, PodRow } from '../../protocol/rows.ts';
import { controllerOf } from '../rows/objectRow.ts';
import type { ObjectSource, Stored } from './ObjectSource.ts';

/** The kinds that `workloadOf` looks through. */
const BETWEEN = new Set(['ReplicaSet', 'Job']);

interface Changes {
  readonly pods: readonly PodRow[];
  readonly objects: readonly ObjectRow[];
  readonly gone: { readonly objects?: readonly string[] };
}

/**
 * Follows the ReplicaSets and Jobs in the frames of one page. When one appears, disappears or gets
 * another controller, the workload of its Pods can change although the Pods themselves do not.
 */
export class OwnerChanges {
  readonly #known = new Map<string, ObjectRow>();

  /** Takes the rows of a frame, and returns the Pods whose rows must be added to it. */
  affectedPods(source: ObjectSource, { pods, objects, gone }: Changes): readonly Stored[] {
    const changed = (gone.objects ?? []).flatMap((uid) => this.#known.get(uid) ?? []);
    for (const { uid } of changed) this.#known.delete(uid);
    for (const row of objects.filter(({ kind }) => BETWEEN.has(kind))) {
      if (this.#known.get(row.uid)?.owner !== row.owner) changed.push(row);
      this.#known.set(row.uid, row);
    }
    if (changed.length === 0) return [];
    const owners = new Set(changed.map((row) => row.uid));
    const included = new Set(pods.map((row) => row.uid));
    return [...new Set(changed.map((row) => row.namespace))]
      .flatMap((namespace) => source.entries('pods', `${namespace}/`))
      .map((entry) => entry.object)
      .filter((pod) => owners.has(controllerOf(pod)) && !included.has(pod.metadata?.uid ?? ''));
  }
}
