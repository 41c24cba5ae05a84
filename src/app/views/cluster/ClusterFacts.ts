import type { ProfileRow } from '../../../protocol/profiles.ts';
import type { StillRules } from '../../base/picture/readRules.ts';
import type { ViewFacts } from '../../base/picture/ViewProps.ts';
import type { UsersFacts } from '../../panels/canvas/users/readUsers.ts';
import type { ListedObject } from '../objects/readNamespaces.ts';
import type { PodChanges } from '../objects/PodChanges.ts';
import type { MapSource, StillMapFacts } from './readStillMap.ts';

/** The facts of the map, the objects and the profiles. */
export interface ClusterFacts extends ViewFacts, PodChanges, MapSource, StillMapFacts {
  /** Is set while users send requests. */
  readonly users: UsersFacts | undefined;
  readonly rules: StillRules;
  readonly profiles: readonly ProfileRow[];
  /** What the namespaces contain besides Pods. */
  readonly listed: readonly ListedObject[];
  /** The user's Pods, those of them that are ready or have no node, and the nodes that have one. */
  readonly counts: Readonly<Record<'pods' | 'ready' | 'unscheduled' | 'nodes', number>>;
}
