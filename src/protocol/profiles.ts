import type { ClusterConfig } from '../engine/api/ClusterConfig.ts';

/** A minikube profile: a cluster of its own. Only the open one runs, the others are paused. */
export interface ProfileRow {
  readonly name: string;
  readonly open: boolean;
  /** Numbers of existing machines. */
  readonly controlPlanes: number;
  readonly workers: number;
  /** Machines that are powered off. */
  readonly poweredOff: number;
  /** Its virtual time, µs. */
  readonly now: number;
  /** In the order of their names, each with how many Pods it has. */
  readonly namespaces: readonly { readonly name: string; readonly pods: number }[];
}

/** The page's orders about profiles. */
export type ProfileOrder =
  | { readonly ask: 'profiles' }
  /** Resumes another profile where it was left. */
  | { readonly ask: 'openProfile'; readonly name: string }
  /** Starts an additional cluster and opens it. */
  | {
      readonly ask: 'startProfile';
      readonly name: string;
      readonly config: ClusterConfig;
      /** A snapshot of this cluster after its boot, which the worker's entry adds. */
      readonly booted?: Uint8Array;
    }
  /** Replaces the cluster of the open profile by a new one. */
  | { readonly ask: 'renewProfile'; readonly config: ClusterConfig }
  /** Keeps the open cluster in memory with its past, before another takes its place. */
  | { readonly ask: 'holdCluster' }
  /** Puts that cluster back in the open profile. */
  | { readonly ask: 'openHeld' }
  /** Deletes a profile that is not open. */
  | { readonly ask: 'deleteProfile'; readonly name: string };

/** Results of `ProfileOrder`, by `ask`. */
export interface ProfileResults {
  /** By name. */
  readonly profiles: readonly ProfileRow[];
  readonly openProfile: undefined;
  readonly startProfile: undefined;
  readonly renewProfile: undefined;
  readonly holdCluster: readonly ProfileRow[];
  readonly openHeld: undefined;
  readonly deleteProfile: readonly ProfileRow[];
}
