import type { ClusterCommand, FileRead } from '../engine/api/ClusterCommand.ts';
import type { ClusterConfig } from '../engine/api/ClusterConfig.ts';
import type { ChangedBehavior, EarlierRelease } from './earlierWork.ts';
import type { KeepOrder, KeepResults } from './keeping.ts';
import type { Pace } from './Pace.ts';
import type { Position } from './Position.ts';
import type { ProfileOrder, ProfileResults } from './profiles.ts';
import type { Answers, Ask } from './questions.ts';
import type { RunInput } from './RunInput.ts';

/** Starts a paused copy of a cluster for an experiment, or a hidden one. From then on its host sends no frames. */
export type TrialOrder = {
  readonly ask: 'startTrial';
  /** 0 continues the cluster's own random numbers. Any other number replaces them. */
  readonly variation: number;
  /** Whether it keeps its trace and its keyframes, from which most pictures are read. */
  readonly keepsPast: boolean;
} & (
  | { readonly config: ClusterConfig; readonly booted?: Uint8Array }
  /** A worker decodes only the first snapshot that it is given. */
  | { readonly snapshot: Uint8Array }
  /** The open cluster at a keyframe up to a time. As it advances, it repeats this many of the commands. */
  | { readonly past: Pick<Position, 'at' | 'commands'> }
);

/** A request from the page to the worker, which responds with `done` or `failed`. */
export type Order =
  | Ask
  | ProfileOrder
  | KeepOrder
  | TrialOrder
  /** Starts a new cluster. With commands, it runs to `until` and pauses. */
  | {
      readonly ask: 'start';
      readonly config: ClusterConfig;
      readonly paused?: boolean;
      readonly pace?: Pace;
      /** A snapshot of this cluster after its boot, which the worker's entry adds. */
      readonly booted?: Uint8Array;
      readonly input?: RunInput;
      /** Another revision of the engine recorded the input: commands are replayed by time. */
      readonly byTime?: boolean;
      /** The input is that of an earlier release, and is converted first. */
      readonly release?: EarlierRelease | undefined;
    }
  /** Advances by `us` at full speed, then restores the pace. Returns the new time, ms. */
  | {
      readonly ask: 'advance';
      readonly us: number;
      /** It stops earlier, at the next response or stream event. */
      readonly untilResponse?: boolean;
    }
  /** Pauses the clock and runs `n` steps: queue entries, or hops of users' chains. */
  | { readonly ask: 'step'; readonly n: number; readonly of?: 'event' | 'hop' }
  /**
   * Injects a fault, or adds or removes a machine. Returns its root. For `run`, see `call`. A switch
   * of kube-proxy's mode runs the clock until its response, and may fail with `NotSwitched`.
   */
  | {
      readonly ask: 'command';
      readonly command: ClusterCommand;
      readonly run?: boolean;
      /** With false, a running clock keeps its pace until that response. */
      readonly hurry?: boolean;
      /** For Undo, it belongs to the requests before it. */
      readonly continues?: boolean;
      readonly reads?: readonly FileRead[];
    }
  /** From now on, converts commands as those of a lecture that an earlier release has recorded. */
  | { readonly ask: 'convertCommands' }
  | { readonly ask: 'restore'; readonly bytes: Uint8Array }
  /** Restores the cluster as it was at a time and pauses the clock. With `undo`, a branch begins there. */
  | { readonly ask: 'seek'; readonly at: number; readonly branch?: number; readonly undo?: boolean }
  /** Returns the present position, and keeps a keyframe there for `showHidden`. */
  | { readonly ask: 'bookmark' }
  /** Opens a profile with a copy of a hidden cluster's past up to `end`, and seeks to `at`. */
  | {
      readonly ask: 'showHidden';
      readonly hidden: number;
      readonly profile: string;
      readonly end: Position;
      readonly at: number;
    }
  /** Deletes a hidden cluster. */
  | { readonly ask: 'endHidden'; readonly hidden: number }
  /** Makes the present moment the earliest one that a seek or Undo reaches. Commands stay recorded. */
  | { readonly ask: 'dropPast' }
  /** Loads the newest keyframe before a crash. */
  | { readonly ask: 'recover' };

/** Results of `Order`, by `ask`. */
export interface Results extends Answers, ProfileResults, KeepResults {
  /** For a replay, the time (µs) and the state hash at its end, before any request that waited for it. */
  readonly start:
    | { readonly at: number; readonly hash: string; readonly changed?: ChangedBehavior | undefined }
    | undefined;
  readonly startTrial: undefined;
  readonly convertCommands: undefined;
  readonly advance: number;
  readonly step: undefined;
  readonly command: number;
  readonly restore: ChangedBehavior | undefined;
  readonly seek: undefined;
  readonly bookmark: Position;
  readonly showHidden: undefined;
  readonly endHidden: undefined;
  readonly dropPast: undefined;
  readonly recover: undefined;
}

/** Sends an order to the worker and resolves to its result. */
export type SendOrder = <A extends Order['ask']>(
  order: Extract<Order, { ask: A }>,
) => Promise<Results[A]>;
