import type { ClusterConfig } from '../engine/api/ClusterConfig.ts';
import type { Pace } from './Pace.ts';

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
  /** Completes with the next failure to store something, or with one that was not reported yet. */
  | { readonly ask: 'unkept' }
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
}

/** Results of `KeepOrder`, by `ask`. */
export interface KeepResults {
  /** Is undefined when nothing was stored. */
  readonly resume: Resumed | undefined;
  readonly arrive: undefined;
  readonly keep: undefined;
  readonly copy: undefined;
  /**
   * Name of the browser's error, or `damaged`. After `unreadable` the visit's own clusters could not
   * be read, and nothing is stored until `resume` names another visit.
   */
  readonly unkept: string;
  readonly forget: undefined;
}

const ORDERS: ReadonlySet<string> = new Set<KeepOrder['ask']>([
  'resume',
  'arrive',
  'keep',
  'copy',
  'unkept',
  'forget',
]);

/** Returns whether an order concerns storage rather than a cluster. */
export function isKeepOrder(o: { readonly ask: string }): o is KeepOrder {
  return ORDERS.has(o.ask);
}
