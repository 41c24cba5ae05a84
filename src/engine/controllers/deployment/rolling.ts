import type { Deployment } from '../../api/apps/deployment/fields.ts';
import type { ReplicaSet } from '../../api/apps/replicaset/fields.ts';
import type { Resize } from './scale.ts';
import { resize } from './scale.ts';
import {
  activeSets,
  byCreation,
  maxUnavailable,
  newSize,
  specReplicas,
  totalSize,
} from './replicaSets.ts';

/** Scales the new ReplicaSet by one step. Models: reconcileNewReplicaSet */
export function scaleNew(
  d: Deployment,
  own: ReplicaSet,
  old: readonly ReplicaSet[],
): Resize | undefined {
  if (specReplicas(own) === specReplicas(d)) return undefined;
  if (specReplicas(own) > specReplicas(d)) return resize(own, specReplicas(d));
  return resize(own, newSize(d, [...old, own], specReplicas(own)));
}

function available(rs: ReplicaSet): number {
  return rs.status?.availableReplicas ?? 0;
}

/** Takes up to `max` away from each in turn, as far as `spare` allows. */
function takeAway(
  sizes: readonly Resize[],
  max: number,
  spare: (rs: ReplicaSet, size: number) => number,
): readonly Resize[] {
  let left = max;
  return sizes.map(({ rs, to }) => {
    const n = Math.max(0, Math.min(left, spare(rs, to)));
    left -= n;
    return { rs, from: to, to: to - n };
  });
}

/**
 * Scales the old ReplicaSets down by one step: unavailable Pods first, then as many as minimum
 * availability allows.
 * Models: pkg/controller/deployment/rolling.go reconcileOldReplicaSets
 */
export function scaleOld(
  d: Deployment,
  own: ReplicaSet,
  old: readonly ReplicaSet[],
): readonly Resize[] {
  const active = activeSets(old);
  if (active.length === 0) return [];
  const minAvailable = specReplicas(d) - maxUnavailable(d);
  const unavailable = specReplicas(own) - available(own);
  const max = totalSize([...old, own]) - minAvailable - unavailable;
  if (max <= 0) return [];
  const sizes = [...active]
    .sort(byCreation)
    .map((rs) => ({ rs, from: specReplicas(rs), to: specReplicas(rs) }));
  const cleaned = takeAway(sizes, max, (rs, size) => size - available(rs));
  const has = [...active, own].reduce((n, rs) => n + available(rs), 0);
  const down = takeAway(cleaned, Math.max(0, has - minAvailable), (_, size) => size);
  return [...cleaned, ...down].filter((r) => r.from !== r.to);
}
