import type { Deployment } from '../../api/apps/deployment/fields.ts';
import type { ReplicaSet } from '../../api/apps/replicaset/fields.ts';
import {
  activeSets,
  byCreation,
  bySizeNewer,
  bySizeOlder,
  DESIRED,
  isRolling,
  MAX,
  maxSurge,
  numberAnnotation,
  sizeAnnotations,
  specReplicas,
  totalSize,
} from './replicaSets.ts';

/** A ReplicaSet that gets another size, or only other annotations. */
export interface Resize {
  readonly rs: ReplicaSet;
  readonly from: number;
  readonly to: number;
}

/** Returns a change of size; undefined when there is none. Models: scaleReplicaSet */
export function resize(rs: ReplicaSet, to: number): Resize | undefined {
  return specReplicas(rs) === to ? undefined : { rs, from: specReplicas(rs), to };
}

/** Applies a resize to its ReplicaSet; returns undefined when nothing changes. */
export function resized(d: Deployment, r: Resize): ReplicaSet | undefined {
  const old = r.rs.metadata?.annotations ?? {};
  const own = sizeAnnotations(d);
  const same = old[DESIRED] === own[DESIRED] && old[MAX] === own[MAX];
  if (same && r.from === r.to) return undefined;
  return {
    ...r.rs,
    metadata: { ...r.rs.metadata, annotations: { ...old, ...own } },
    spec: { ...r.rs.spec, replicas: r.to },
  } as ReplicaSet;
}

/** Whether the Deployment's size differs from the one recorded in its active ReplicaSets. */
export function isScaling(d: Deployment, all: readonly ReplicaSet[]): boolean {
  return activeSets(all).some((rs) => {
    const desired = numberAnnotation(rs, DESIRED);
    return desired !== undefined && desired !== specReplicas(d);
  });
}

/** Returns the only active ReplicaSet, or the newest when none is active. */
function activeOrLatest(
  own: ReplicaSet | undefined,
  old: readonly ReplicaSet[],
): ReplicaSet | undefined {
  const newest = [...old].sort((a, b) => byCreation(b, a));
  const active = activeSets(own ? [...newest, own] : newest);
  if (active.length === 0) return own ?? newest[0];
  return active.length === 1 ? active[0] : undefined;
}

function isSaturated(d: Deployment, rs: ReplicaSet | undefined): boolean {
  return (
    rs !== undefined &&
    numberAnnotation(rs, DESIRED) === specReplicas(d) &&
    specReplicas(rs) === specReplicas(d) &&
    (rs.status?.availableReplicas ?? 0) === specReplicas(d)
  );
}

/** Rounds half away from zero, as Go does. */
function round(x: number): number {
  return x < 0 ? -Math.round(-x) : Math.round(x);
}

/** Returns one ReplicaSet's share of a size change. Models: GetReplicaSetProportion */
function share(d: Deployment, rs: ReplicaSet, toAdd: number, added: number): number {
  if (specReplicas(rs) === 0 || toAdd === 0 || toAdd === added) return 0;
  const before = numberAnnotation(rs, MAX) || (d.status?.replicas ?? 0);
  const max = specReplicas(d) + maxSurge(d);
  const fraction =
    specReplicas(d) === 0
      ? -specReplicas(rs)
      : before === 0
        ? 0
        : round((specReplicas(rs) * max) / before) - specReplicas(rs);
  const allowed = toAdd - added;
  return toAdd > 0 ? Math.min(fraction, allowed) : Math.max(fraction, allowed);
}

/** Proportional scaling of several ReplicaSets in the middle of a rollout. */
function proportional(d: Deployment, all: readonly ReplicaSet[]): readonly Resize[] {
  const active = activeSets(all);
  const allowed = specReplicas(d) > 0 ? specReplicas(d) + maxSurge(d) : 0;
  const toAdd = allowed - totalSize(active);
  const sorted = [...active];
  if (toAdd > 0) sorted.sort(bySizeNewer);
  else if (toAdd < 0) sorted.sort(bySizeOlder);
  let added = 0;
  const sizes = sorted.map((rs) => {
    const part = share(d, rs, toAdd, added);
    added += part;
    return specReplicas(rs) + part;
  });
  if (toAdd !== 0 && sizes.length > 0) sizes[0] = Math.max(0, sizes[0]! + toAdd - added);
  return sorted.map((rs, i) => ({ rs, from: specReplicas(rs), to: sizes[i]! }));
}

/**
 * Sizes after the Deployment's own size changed, or while it is paused.
 * Models: pkg/controller/deployment/sync.go scale
 */
export function scaleAll(
  d: Deployment,
  own: ReplicaSet | undefined,
  old: readonly ReplicaSet[],
): readonly Resize[] {
  const one = activeOrLatest(own, old);
  if (one) {
    const r = resize(one, specReplicas(d));
    return r ? [r] : [];
  }
  if (isSaturated(d, own))
    return activeSets(old).map((rs) => ({ rs, from: specReplicas(rs), to: 0 }));
  return isRolling(d) ? proportional(d, own ? [...old, own] : old) : [];
}
