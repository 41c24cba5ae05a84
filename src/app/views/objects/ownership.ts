import { DRAWN_KINDS } from '../../../course/lessons/lecture/picture.ts';
import type { ObjectRow, PodRow } from '../../../protocol/rows.ts';
import { isSystem } from '../../base/stores/isSystem.ts';

const KINDS: readonly string[] = DRAWN_KINDS;
/** The kinds that own Pods, directly or through another object. */
export const OWNING = KINDS.slice(0, KINDS.indexOf('Pod'));

/** Pods with the same owner. `via` is that owner, if it is not the workload itself. */
export interface Branch {
  readonly via: ObjectRow | undefined;
  readonly pods: readonly PodRow[];
}

/** A workload and its Pods. Pods without an owner have no `top`. */
export interface Family {
  readonly top: ObjectRow | undefined;
  readonly branches: readonly Branch[];
}

/** The user's objects, by who owns them. */
export interface Ownership {
  readonly families: readonly Family[];
  /** Services, claims and namespaces. */
  readonly others: readonly ObjectRow[];
}

/** Returns whether an object is of a known kind, and did not come with the cluster. */
function isDrawn({ kind, namespace, name }: ObjectRow): boolean {
  if (kind === 'Namespace') return name !== 'default' && !isSystem(name);
  return KINDS.includes(kind) && !isSystem(namespace) && name !== 'kubernetes';
}

/** Puts each Pod under its own owner. An empty ReplicaSet or Job is left out unless it is the newest. */
export function ownershipOf(objects: readonly ObjectRow[], allPods: readonly PodRow[]): Ownership {
  const drawn = objects
    .filter(isDrawn)
    .sort(
      (a, b) =>
        KINDS.indexOf(a.kind) - KINDS.indexOf(b.kind) ||
        Number(a.revision) - Number(b.revision) ||
        a.name.localeCompare(b.name),
    );
  const pods = allPods
    .filter((pod) => !isSystem(pod.namespace))
    .sort((a, b) => a.name.localeCompare(b.name));
  const podsOf = (uid: string) => pods.filter((pod) => pod.owner === uid);
  const owners = drawn.filter(({ kind }) => OWNING.includes(kind));
  const families = owners
    .filter(({ owner }) => !owners.some(({ uid }) => uid === owner))
    .sort((a, b) => (a.kind === b.kind ? a.name.localeCompare(b.name) : 0))
    .map((top): Family => {
      const branches = owners
        .filter(({ owner }) => owner === top.uid)
        .map((via) => ({ via, pods: podsOf(via.uid) }))
        .filter((branch, i, all) => branch.pods.length > 0 || i === all.length - 1);
      return {
        top,
        branches: branches.length > 0 ? branches : [{ via: undefined, pods: podsOf(top.uid) }],
      };
    });
  if (podsOf('').length > 0)
    families.push({ top: undefined, branches: [{ via: undefined, pods: podsOf('') }] });
  return { families, others: drawn.filter(({ kind }) => !OWNING.includes(kind)) };
}

export function podsIn({ branches }: Family): readonly PodRow[] {
  return branches.flatMap((branch) => branch.pods);
}
