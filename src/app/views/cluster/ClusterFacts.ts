import type { ProfileRow } from '../../../protocol/profiles.ts';
import type { ViewFacts } from '../../base/picture/ViewProps.ts';

/** What the views that are drawn from a cluster's rows need besides them. */
export interface ClusterFacts extends ViewFacts {
  readonly profiles: readonly ProfileRow[];
  /** The user's Pods, those of them that are ready or have no node, and the nodes that have one. */
  readonly counts: Readonly<Record<'pods' | 'ready' | 'unscheduled' | 'nodes', number>>;
}
