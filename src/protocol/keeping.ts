import type { ClusterCommand } from '../engine/api/ClusterCommand.ts';
import type { ClusterConfig } from '../engine/api/ClusterConfig.ts';
import type { ChangedBehavior } from './earlierWork.ts';
import type { Pace } from './Pace.ts';

/** The records under which a visit's clusters are stored; see `src/worker/FORMATS.md`. */
export interface StoredClusters {
  readonly root: object;
  readonly moment: object;
  readonly rows: readonly string[];
  readonly commands: readonly object[];
}

/** The page's orders about clusters that the browser stores for the next visit. */
export type KeepOrder =
  /**
   * Resumes the clusters of a visit, or starts one if none is stored. From then on they are stored
   * under `visit`.
   */
  | {
      readonly ask: 'resume';
      readonly visit: string;
      /** The visit whose clusters are resumed. If absent, a new cluster starts. */
      readonly from?: string;
      /** Revision of the engine. */
      readonly engine: string;
      /** Configures the new cluster. If absent and nothing is stored, no cluster starts. */
      readonly config?: ClusterConfig;
      /** If absent, the stored setting applies; a new cluster runs at story pace. */
      readonly paused?: boolean;
      readonly pace?: Pace;
    }
  /** Completes once the clusters reach the moment at which the last visit ended. */
  | { readonly ask: 'arrive' }
  /** Stores everything up to now. Completes once the next visit would find it. */
  | { readonly ask: 'keep' }
  /**
   * Copies a profile's cluster, as it is now, into a new visit. If the browser has no room, the
   * order fails and the worker holds the copy until a later `keep` can store it.
   */
  | {
      readonly ask: 'copy';
      readonly profile: string;
      readonly visit: string;
      readonly engine: string;
    }
  /** Replaces the open profile's cluster with a stored copy, or with the same profile of another visit, paused. Returns false if that cannot be read. */
  | { readonly ask: 'openCopy'; readonly visit: string; readonly engine: string }
  /** Completes with the next failure to read or store something, or with one that was not reported yet. */
  | { readonly ask: 'unkept' }
  /** Returns a visit's clusters for a backup, including what the browser has not stored yet. */
  | { readonly ask: 'exportVisit'; readonly visit: string; readonly engine: string }
  /** Stores the clusters of a backup under a new visit. */
  | { readonly ask: 'importVisit'; readonly visit: string; readonly clusters: StoredClusters }
  /** Returns the commands in a visit's stored clusters, without running them. */
  | { readonly ask: 'storedCommands'; readonly visit: string }
  /** Deletes the stored data of visits. */
  | { readonly ask: 'forget'; readonly visits: readonly string[] };

/** Describes the resumed clusters. */
export interface Resumed {
  /** When it was written last, ms since the Unix epoch. */
  readonly written: number;
  readonly running: boolean;
  readonly pace: Pace;
  /** The open profile. */
  readonly open: string;
  readonly changed?: ChangedBehavior | undefined;
}

/** An error of the worker's storage. */
export interface StorageFailure {
  /**
   * After `readOwn`, nothing is stored until `resume` names another visit, so that the unread
   * clusters are not overwritten. `readOther` concerns the visit that was to be copied.
   */
  readonly during: 'write' | 'readOwn' | 'readOther';
  readonly name: string;
  readonly message: string;
}

/** Results of `KeepOrder`, by `ask`. */
export interface KeepResults {
  /** Is undefined when nothing was stored. */
  readonly resume: Resumed | undefined;
  readonly arrive: undefined;
  readonly keep: undefined;
  readonly copy: undefined;
  readonly openCopy: boolean;
  readonly unkept: StorageFailure;
  readonly exportVisit: StoredClusters | undefined;
  readonly importVisit: undefined;
  readonly storedCommands: readonly ClusterCommand[];
  readonly forget: undefined;
}

const ORDERS: ReadonlySet<string> = new Set<KeepOrder['ask']>([
  'resume',
  'arrive',
  'keep',
  'copy',
  'openCopy',
  'unkept',
  'exportVisit',
  'importVisit',
  'storedCommands',
  'forget',
]);

/** Returns whether an order concerns storage rather than a cluster. */
export function isKeepOrder(o: { readonly ask: string }): o is KeepOrder {
  return ORDERS.has(o.ask);
}
