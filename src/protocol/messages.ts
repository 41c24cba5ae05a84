import type { ClusterConfig } from '../engine/api/ClusterConfig.ts';
import type { Pace } from './Pace.ts';
import type { Order } from './orders.ts';
import type {
  ComponentRow,
  Gone,
  KubeEventRow,
  NodeRow,
  ObjectRow,
  PastRow,
  PodRow,
  TraceRowView,
} from './rows.ts';
import type { OpeningStage } from '../engine/api/ClusterConfig.ts';
import type { FileRead, RequestCommand } from '../engine/api/ClusterCommand.ts';

/** Version of the protocol between page and worker. */
export const PROTOCOL_VERSION = 4;

/** Error text for requests that were open when the run switched to another moment. */
export const LEFT = 'the clock went elsewhere';

/**
 * The changes since the last frame, as complete rows. One frame is in flight at a time; changes
 * made until the page has drawn it go into the next. With `base` it replaces the page's whole
 * state. `epoch` increases with each base and `version` with each frame; after a gap the page
 * requests a `base`.
 */
export interface Frame {
  readonly type: 'frame';
  readonly epoch: number;
  readonly version: number;
  readonly base: boolean;
  /** Virtual time, µs since the Unix epoch. */
  readonly now: number;
  readonly running: boolean;
  readonly pace: Pace;
  /** Measured virtual seconds per second; present when it differs from the pace. */
  readonly reached?: number;
  /** Marks a cluster's first frame during loading, if no command has left a trace row. The page need not ask for any. */
  readonly untouched?: true;
  /** There were only heartbeats since the last frame, so the page need not repeat its questions. */
  readonly unchanged?: boolean;
  /** The browser outside sends a load. */
  readonly load?: true;
  /** Of a large cluster, frames have only the control plane's rows; see `Overview` for the rest. */
  readonly large?: true;
  readonly components: readonly ComponentRow[];
  readonly nodes: readonly NodeRow[];
  readonly pods: readonly PodRow[];
  readonly objects: readonly ObjectRow[];
  readonly events: readonly KubeEventRow[];
  readonly gone: Gone;
  /**
   * Rows of users' chains and, with `traffic`, background rows: up to 400, fewer in a full frame.
   */
  readonly trace: readonly TraceRowView[];
  /** Rows of long chains that were left out of `trace` because the page was behind. */
  readonly omitted?: number;
  /** Present when it changed. */
  readonly past?: PastRow;
}

/** Page → worker. A message with `hidden` goes to the hidden cluster of that number, which `startTrial` starts. */
export type ToWorker =
  | { readonly type: 'pace'; readonly pace: Pace }
  | { readonly type: 'play'; readonly pace?: Pace }
  /** Also interrupts an `advance`, `seek` or replay. */
  | { readonly type: 'pause' }
  /** Story: rows up to this running number were shown. */
  | { readonly type: 'shown'; readonly n: number }
  /**
   * Sets whether frames include background messages (heartbeats, leases, Raft). With `isUnseen` the
   * page animates neither these nor the clock, and needs fewer frames while nothing else happens.
   */
  | { readonly type: 'traffic'; readonly background: boolean; readonly isUnseen?: boolean }
  /** The page has lost a frame. */
  | { readonly type: 'base' }
  /** The page has drawn the last frame or progress: the next one may come. */
  | { readonly type: 'drawn' }
  | { readonly type: 'order'; readonly id: number; readonly order: Order; readonly hidden?: number }
  /**
   * An API request from the administrator's kubectl. `run` advances a paused clock exactly until
   * the response. `hurry` runs a running clock at full speed until the response, without showing
   * the chain hop by hop.
   */
  | {
      readonly type: 'call';
      readonly id: number;
      readonly hidden?: number;
      readonly method: string;
      readonly path: string;
      readonly query?: Readonly<Record<string, string | readonly string[]>>;
      readonly headers?: Readonly<Record<string, string>>;
      readonly body?: unknown;
      readonly user?: RequestCommand['user'];
      readonly run?: boolean;
      readonly hurry?: boolean;
      /** It belongs to the same action as the call before it, so that one Undo drops both. */
      readonly continues?: boolean;
      /** It begins no chain, so no story shows it. */
      readonly background?: boolean;
      readonly reads?: readonly FileRead[];
    }
  /** A watch or a followed log. `stream`s follow until it ends or is cancelled. */
  | {
      readonly type: 'open';
      readonly id: number;
      readonly path: string;
      readonly query?: Readonly<Record<string, string | readonly string[]>>;
      readonly headers?: Readonly<Record<string, string>>;
      readonly user?: RequestCommand['user'];
      readonly hidden?: number;
      /** Advances a paused clock from event to event until the stream ends. */
      readonly run?: boolean;
      /** Events arrive in batches, as `events`, instead of one `event` each. */
      readonly batch?: boolean;
      readonly reads?: readonly FileRead[];
    }
  /**
   * Acknowledges a stream's latest events, so that the next ones can be sent. For a stream with
   * `run`, it also lets a paused clock advance.
   */
  | { readonly type: 'taken'; readonly id: number }
  | { readonly type: 'cancel'; readonly id: number };

/** The response to a `call`. Code 0 means no API server responded; the body has the reason. */
export interface Reply {
  readonly type: 'reply';
  /** It comes from a hidden cluster. */
  readonly isHidden?: true;
  readonly id: number;
  readonly code: number;
  readonly body: unknown;
  readonly headers?: Readonly<Record<string, string | readonly string[]>>;
  /** The command's root: its chain in the trace. */
  readonly root: number;
  /** Virtual time, µs. */
  readonly at: number;
}

/** A message of an open stream. */
export interface Stream {
  readonly type: 'stream';
  /** It comes from a hidden cluster. */
  readonly isHidden?: true;
  readonly id: number;
  /** Virtual time, µs. */
  readonly at: number;
  readonly step:
    | { readonly step: 'opened'; readonly code: number; readonly body: unknown }
    /** All events since the page's last acknowledgement. */
    | {
        readonly step: 'events';
        readonly events: readonly { readonly change: string; readonly object: unknown }[];
      }
    | { readonly step: 'event'; readonly change: string; readonly object: unknown }
    | { readonly step: 'closed'; readonly reason: string };
}

/** Progress towards another moment; sent unless it is reached almost at once. */
export interface Progress {
  readonly type: 'progress';
  /** Virtual times in µs: the clock's position between `from` and `until`. */
  readonly from: number;
  readonly now: number;
  readonly until: number;
}

/** Progress of opening a preset. The next base frame ends it. */
export interface Opening {
  readonly type: 'opening';
  readonly stage: OpeningStage;
  readonly percent: number;
}

/** Reports that the engine failed, and where. `recover` loads the newest keyframe. */
export interface Crash {
  readonly type: 'crash';
  readonly message: string;
  /** Virtual time of the keyframe that `recover` goes back to, µs; -1 for none. */
  readonly keyframe: number;
}

/** A fault of the simulation that ended one piece of work only: the cluster runs on. */
export interface Survived {
  readonly type: 'survived';
  readonly message: string;
}

/** Worker → page. */
export type ToPage =
  /** The downloads of a `Prefetch` have been requested. */
  | { readonly type: 'prefetching' }
  /** The worker's second download has loaded, or later its third. A stored boot runs before that. */
  | { readonly type: 'ready'; readonly version: number }
  /** Some of the worker's code could not be fetched. */
  | { readonly type: 'unloaded'; readonly message: string }
  /** Sent every second, so that the page notices a worker that hangs. */
  | { readonly type: 'alive' }
  | Frame
  | Progress
  | Opening
  | Reply
  | Stream
  | Crash
  | Survived
  | { readonly type: 'done'; readonly id: number; readonly value: unknown }
  | {
      readonly type: 'failed';
      readonly id: number;
      readonly code: string;
      readonly message: string;
    };

/** Tells the worker's entry which clusters are probably needed right away. */
export interface Prefetch {
  readonly type: 'prefetch';
  readonly configs: readonly ClusterConfig[];
}
