import type { DaemonSet } from '../../../engine/api/apps/daemonset/fields.ts';
import type { Deployment } from '../../../engine/api/apps/deployment/fields.ts';
import type { ReplicaSet } from '../../../engine/api/apps/replicaset/fields.ts';
import type { StatefulSet } from '../../../engine/api/apps/statefulset/fields.ts';
import type { Pod } from '../../../engine/api/core/pod/fields.ts';
import { rolloutOf } from '../../../engine/api/helpers/rollout.ts';
import { isCurrent } from '../../../engine/controllers/daemon/history.ts';
import { findNew } from '../../../engine/controllers/deployment/replicaSets.ts';
import type { Rollout } from '../../../protocol/rollout.ts';
import type { Stored } from '../../read/ObjectSource.ts';
import type { StoredObjects } from '../../read/StoredObjects.ts';
import { controllerOf, REVISION } from '../../rows/objectRow.ts';
import type { Rolled } from './Rolled.ts';

/** Returns the number of a ReplicaSet or a ControllerRevision; 0 for none. */
function storedNumber(revision: Stored | undefined): number {
  const own = (revision as { readonly revision?: number } | undefined)?.revision;
  return own ?? Number(revision?.metadata?.annotations?.[REVISION] ?? 0);
}

/** Returns whether a Pod is made from a ReplicaSet or a ControllerRevision. */
export function isMadeFrom(pod: Stored, { kind, metadata }: Stored): boolean {
  if (kind === 'ReplicaSet') return controllerOf(pod) === metadata?.uid;
  return `-${metadata?.name}`.endsWith(`-${pod.metadata?.labels?.['controller-revision-hash']}`);
}

/** Returns the image tag of a container in a Pod or a template. */
function tagOf(pod: Stored, container: number): string {
  const image = (pod as Pod).spec?.containers?.[container]?.image ?? '';
  return /:([\w.-]+)$/.exec(image.split('@')[0]!)?.[1] ?? 'latest';
}

function newestOf(w: Rolled, all: readonly Stored[]): Stored | undefined {
  if (w.kind === 'Deployment') return findNew(w as Deployment, all as ReplicaSet[]) as Stored;
  if (w.kind === 'DaemonSet') return all.find((r) => isCurrent(w as DaemonSet, r as never));
  const name = rolloutOf(w).isObserved ? (w as StatefulSet).status?.updateRevision : undefined;
  return all.find((r) => r.metadata?.name === name);
}

/** The ReplicaSets or ControllerRevisions of a workload. They decide which Pods are old and which new. */
export class Revisions {
  readonly all: readonly Stored[];
  /** Is undefined until the controller has made the one for the present template. */
  readonly newest: Stored | undefined;
  readonly #workload: Rolled;

  static of(objects: StoredObjects, workload: Rolled): Revisions {
    const { uid, namespace } = workload.metadata ?? {};
    const resource = workload.kind === 'Deployment' ? 'replicasets' : 'controllerrevisions';
    const owned = objects.list(resource, namespace).filter((o) => controllerOf(o) === uid);
    return new Revisions(workload, owned);
  }

  constructor(workload: Rolled, all: readonly Stored[]) {
    this.all = all;
    this.newest = newestOf(workload, this.all);
    this.#workload = workload;
  }

  /** A ReplicaSet may be deleted as soon as it is empty, so its Pods are found by its name. */
  owns(pod: Stored): boolean {
    const { uid, name } = this.#workload.metadata ?? {};
    if (this.#workload.kind !== 'Deployment') return controllerOf(pod) === uid;
    const set = `${name}-${pod.metadata?.labels?.['pod-template-hash']}`;
    return pod.metadata?.ownerReferences?.some((r) => r.name === set) === true;
  }

  isNew(pod: Stored): boolean {
    return this.newest !== undefined && isMadeFrom(pod, this.newest);
  }

  /** After a rollback, the restored revision has the number that its controller is about to write. */
  numberOf(revision: Stored | undefined): number {
    if (revision !== this.newest) return storedNumber(revision);
    const others = this.all.filter((r) => r !== revision).map(storedNumber);
    return Math.max(storedNumber(revision), Math.max(0, ...others) + 1);
  }

  /** Returns the number of a Pod's revision; 0 if that is gone. */
  numberFor(pod: Stored): number {
    const own = this.all.find((r) => isMadeFrom(pod, r));
    return own ? this.numberOf(own) : 0;
  }

  /** Names the versions of old Pods and of the template: by a tag that differs in all, or `rev 2`. */
  versions(oldPods: readonly Stored[]): Pick<Rollout, 'to' | 'revision' | 'image'> & {
    readonly old: ReadonlyMap<number, string>;
  } {
    const samples = new Map(oldPods.map((pod) => [this.numberFor(pod), pod]));
    const template = (this.#workload.spec?.template ?? {}) as Stored & Pod;
    const containers = template.spec?.containers ?? [];
    const container = containers.findIndex(
      (_, i) =>
        new Set([...samples.values(), template].map((o) => tagOf(o, i))).size > samples.size,
    );
    const next = this.numberOf(this.newest);
    const name = (o: Stored, n: number): string =>
      container < 0 ? `rev ${n}` : tagOf(o, container);
    return {
      old: new Map([...samples].map(([n, pod]) => [n, name(pod, n)])),
      to: name(template, next),
      revision: storedNumber(this.newest) === next ? next : 0,
      image: container < 0 ? undefined : { name: containers[container]!.image ?? '', container },
    };
  }
}
