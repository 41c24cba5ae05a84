import type { Deployment } from '../../api/apps/deployment/fields.ts';
import type { ReplicaSet } from '../../api/apps/replicaset/fields.ts';
import type { PodTemplateSpec } from '../../api/core/pod/fields.ts';
import { semanticEqual } from '../../api/meta/semanticEqual.ts';
import { scaledValue } from '../../api/helpers/percent.ts';

export const HASH_LABEL = 'pod-template-hash';

export const DESIRED = 'deployment.kubernetes.io/desired-replicas';
export const MAX = 'deployment.kubernetes.io/max-replicas';
export const REVISION = 'deployment.kubernetes.io/revision';

type Sets = readonly ReplicaSet[];

/** Returns `spec.replicas`. */
export function specReplicas(o: ReplicaSet | Deployment): number {
  return o.spec?.replicas ?? 0;
}

/** Returns the sum of `spec.replicas`. */
export function totalSize(sets: Sets): number {
  return sets.reduce((n, rs) => n + specReplicas(rs), 0);
}

/** Returns the ReplicaSets with more than zero replicas. */
export function activeSets(sets: Sets): Sets {
  return sets.filter((rs) => specReplicas(rs) > 0);
}

function created(rs: ReplicaSet): string {
  return `${rs.metadata?.creationTimestamp} ${rs.metadata?.name}`;
}

/** Oldest first, then by name. */
export function byCreation(a: ReplicaSet, b: ReplicaSet): number {
  return created(a) < created(b) ? -1 : 1;
}

/** Orders by size, largest first, then by age, oldest first. */
export function bySizeOlder(a: ReplicaSet, b: ReplicaSet): number {
  return specReplicas(b) - specReplicas(a) || byCreation(a, b);
}

/** Orders by size, largest first, then by age, newest first. */
export function bySizeNewer(a: ReplicaSet, b: ReplicaSet): number {
  return specReplicas(b) - specReplicas(a) || byCreation(b, a);
}

/** Whether two templates are the same but for the hash label. */
export function equalTemplates(a: PodTemplateSpec, b: PodTemplateSpec): boolean {
  return semanticEqual(a.spec, b.spec) && semanticEqual(bare(a), bare(b));
}

function bare(t: PodTemplateSpec): unknown {
  const { [HASH_LABEL]: _, ...labels } = t.metadata?.labels ?? {};
  return { ...t.metadata, labels };
}

/** Returns the ReplicaSet with the Deployment's template: the oldest, should there be several. */
export function findNew(d: Deployment, sets: Sets): ReplicaSet | undefined {
  const template = d.spec?.template ?? {};
  return [...sets].sort(byCreation).find((rs) => equalTemplates(rs.spec?.template ?? {}, template));
}

/** Returns the revision that a ReplicaSet carries. */
export function revisionOf(rs: ReplicaSet): bigint {
  const text = rs.metadata?.annotations?.[REVISION];
  return text !== undefined && /^-?\d+$/.test(text) ? BigInt(text) : 0n;
}

/** Oldest revision first. */
export function byRevision(a: ReplicaSet, b: ReplicaSet): number {
  return Number(revisionOf(a) - revisionOf(b)) || byCreation(a, b);
}

export function isRolling(d: Deployment): boolean {
  return d.spec?.strategy?.type === 'RollingUpdate';
}

/** Returns how many Pods may be missing or too many during a rollout. */
function fenceposts(d: Deployment): { readonly surge: number; readonly unavailable: number } {
  const { maxSurge, maxUnavailable } = d.spec?.strategy?.rollingUpdate ?? {};
  const surge = scaledValue(maxSurge, specReplicas(d), true);
  const unavailable = scaledValue(maxUnavailable, specReplicas(d), false);
  // Both may round to zero; a rollout would never move.
  return { surge, unavailable: surge === 0 && unavailable === 0 ? 1 : unavailable };
}

export function maxSurge(d: Deployment): number {
  return isRolling(d) ? fenceposts(d).surge : 0;
}

export function maxUnavailable(d: Deployment): number {
  if (!isRolling(d) || specReplicas(d) === 0) return 0;
  return Math.min(fenceposts(d).unavailable, specReplicas(d));
}

/**
 * Returns the replicas that the new ReplicaSet may have now.
 * Models: deployment_util.go NewRSNewReplicas
 */
export function newSize(d: Deployment, all: Sets, own: number): number {
  if (!isRolling(d)) return specReplicas(d);
  const max = specReplicas(d) + maxSurge(d);
  const current = totalSize(all);
  if (current >= max) return own;
  return own + Math.min(max - current, specReplicas(d) - own);
}

/** Returns the annotations that record the Deployment's size in a ReplicaSet. */
export function sizeAnnotations(d: Deployment): Readonly<Record<string, string>> {
  return { [DESIRED]: String(specReplicas(d)), [MAX]: String(specReplicas(d) + maxSurge(d)) };
}

/** Returns a non-negative number in an annotation. */
export function numberAnnotation(rs: ReplicaSet, key: string): number | undefined {
  const text = rs.metadata?.annotations?.[key];
  return text !== undefined && /^\d+$/.test(text) ? Number(text) : undefined;
}
