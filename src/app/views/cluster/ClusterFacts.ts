import type { ProfileRow } from '../../../protocol/profiles.ts';
import type { StillRules } from '../../base/picture/readRules.ts';
import type { ViewFacts } from '../../base/picture/ViewProps.ts';
import type { ListedObject } from '../objects/readNamespaces.ts';
import type { PodChanges } from '../objects/PodChanges.ts';

/** What the views that are drawn from a cluster's rows need besides them. */
export interface ClusterFacts extends ViewFacts, PodChanges {
  readonly rules: StillRules;
  readonly profiles: readonly ProfileRow[];
  /** What the namespaces contain besides Pods. */
  readonly listed: readonly ListedObject[];
  /** The user's Pods, those of them that are ready or have no node, and the nodes that have one. */
  readonly counts: Readonly<Record<'pods' | 'ready' | 'unscheduled' | 'nodes', number>>;
}
