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

/** Version of what the two threads say to each other. */
export const PROTOCOL_VERSION = 4;

/**
 * What changed since the last frame; rows are whole. One frame is under way at a time: what changes
 * until the page has drawn it comes with the next one. With `base` it replaces everything the page
 * knows. `epoch` rises with each base, `version` by one a frame: after a gap the page asks for a
 * `base`.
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
  /** Virtual seconds a second that the clock reaches; present when the pace does not say it. */
  readonly reached?: number;
  readonly components: readonly ComponentRow[];
  readonly nodes: readonly NodeRow[];
  readonly pods: readonly PodRow[];
  readonly objects: readonly ObjectRow[];
  readonly events: readonly KubeEventRow[];
  readonly gone: Gone;
  /** Rows of users' chains, with `traffic` on also the background's: 400, fewer beside others. */
  readonly trace: readonly TraceRowView[];
  /** Rows of long chains that were left out of `trace` because the page was behind. */
  readonly omitted?: number;
  /** Present when it changed. */
  readonly past?: PastRow;
}

/** Page → worker. */
export type ToWorker =
  | { readonly type: 'pace'; readonly pace: Pace }
  | { readonly type: 'play'; readonly pace?: Pace }
  /** Also ends an `advance`, `seek` or repeated run where it is. */
  | { readonly type: 'pause' }
  /** Story: rows up to this running number were shown. */
  | { readonly type: 'shown'; readonly n: number }
  /** Frames tell of the background's messages too (heartbeats, leases, Raft), or no longer. */
  | { readonly type: 'traffic'; readonly background: boolean }
  /** The page has lost a frame. */
  | { readonly type: 'base' }
  /** The page has drawn the last frame or progress: the next one may come. */
  | { readonly type: 'drawn' }
  | { readonly type: 'order'; readonly id: number; readonly order: Order }
  /**
   * A request to the API as the administrator's kubectl. `run`: when the clock stands, it runs
   * exactly until the answer. `hurry`: when it runs, it runs as fast as it can until the answer,
   * and a chain is not told hop by hop.
   */
  | {
      readonly type: 'call';
      readonly id: number;
      readonly method: string;
      readonly path: string;
      readonly query?: Readonly<Record<string, string | readonly string[]>>;
      readonly headers?: Readonly<Record<string, string>>;
      readonly body?: unknown;
      readonly run?: boolean;
      readonly hurry?: boolean;
    }
  /** A watch or a followed log. `stream`s follow until it ends or is cancelled. */
  | {
      readonly type: 'open';
      readonly id: number;
      readonly path: string;
      readonly query?: Readonly<Record<string, string | readonly string[]>>;
      readonly headers?: Readonly<Record<string, string>>;
      /** While the clock stands it runs, from event to event, until the stream ends. */
      readonly run?: boolean;
      /** Events arrive in batches, as `events`, instead of one `event` each. */
      readonly batch?: boolean;
    }
  /**
   * The page has looked at the newest events of a stream: the next ones may come, and for a stream
   * with `run` a clock that was stopped may go on.
   */
  | { readonly type: 'taken'; readonly id: number }
  | { readonly type: 'cancel'; readonly id: number };

/** The answer to a `call`. Code 0: no API server answered; the body says why. */
export interface Reply {
  readonly type: 'reply';
  readonly id: number;
  readonly code: number;
  readonly body: unknown;
  readonly headers?: Readonly<Record<string, string | readonly string[]>>;
  /** The command's root: its chain in the trace. */
  readonly root: number;
  /** Virtual time, µs. */
  readonly at: number;
}

/** Something of an open stream. */
export interface Stream {
  readonly type: 'stream';
  readonly id: number;
  /** Virtual time, µs. */
  readonly at: number;
  readonly step:
    | { readonly step: 'opened'; readonly code: number; readonly body: unknown }
    /** Everything since the page has looked at the last ones. */
    | {
        readonly step: 'events';
        readonly events: readonly { readonly change: string; readonly object: unknown }[];
      }
    | { readonly step: 'event'; readonly change: string; readonly object: unknown }
    | { readonly step: 'closed'; readonly reason: string };
}

/** How far the way to another moment has come; sent when it takes longer than an instant. */
export interface Progress {
  readonly type: 'progress';
  /** Virtual times, µs: where the clock is on its way from `from` to `until`. */
  readonly from: number;
  readonly now: number;
  readonly until: number;
}

/** The worker's engine failed; it says where. `recover` goes back to the newest keyframe. */
export interface Crash {
  readonly type: 'crash';
  readonly message: string;
  /** Virtual time of the keyframe that `recover` goes back to, µs; -1 for none. */
  readonly keyframe: number;
}

/** The worker's second file could not be fetched; the messages that need it still wait. */
interface Unloaded {
  readonly type: 'unloaded';
  readonly message: string;
}

/** A fault of the simulation that ended one piece of work only: the cluster runs on. */
export interface Survived {
  readonly type: 'survived';
  readonly message: string;
}

/** Worker → page. */
export type ToPage =
  | { readonly type: 'ready'; readonly version: number }
  | Frame
  | Progress
  | Reply
  | Stream
  | Crash
  | Survived
  | Unloaded
  | { readonly type: 'done'; readonly id: number; readonly value: unknown }
  | {
      readonly type: 'failed';
      readonly id: number;
      readonly code: string;
      readonly message: string;
    };
