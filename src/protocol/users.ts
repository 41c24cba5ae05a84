import type { LoadCommand } from '../engine/api/ClusterCommand.ts';
import type { ClusterChange } from '../engine/network/load/clusterChanges.ts';
import type { Outcome } from './outcome.ts';

/** Asks what the clients of a load got. Times of the clock and durations are in µs, here and below. */
export interface UsersQuestion {
  /** A Service (`default/web`). If `fortio` has called it since the last endless load, the answer is about that. */
  readonly service?: string;
  /** Earlier commands have only prepared the cluster, and get no marks. */
  readonly since?: number;
  /** The axis begins with the first request, even if it is shorter than usual then. */
  readonly isFitted?: boolean;
}

/** The requests that were sent in one step of the axis, and have ended. */
export interface UsersBar {
  readonly at: number;
  readonly succeeded: number;
  readonly failed: number;
  /** Of those that succeeded; 0 without any. */
  readonly medianUs: number;
}

/** An action of the user, or a step of Kubernetes. */
export interface UsersMark {
  readonly at: number;
  readonly isOwn: boolean;
  readonly kind:
    | Exclude<ClusterChange['kind'], 'podDeleted' | 'podCreated'>
    | 'replaced'
    | 'start'
    | 'stop'
    | 'rate'
    | 'spike'
    | 'spikeEnd'
    | 'mode'
    | `${'node' | 'zone' | 'plane' | 'program'}${'Off' | 'On'}`
    | `dns${'Broken' | 'Repaired'}`
    | 'restart'
    | 'kill'
    | 'cutOff'
    | 'slow'
    | 'fault'
    | 'repair'
    | 'cordon'
    | 'uncordon'
    | 'drain'
    | 'create'
    | 'edit'
    | 'delete';
  /** What it is about, or ''. */
  readonly name: string;
  /** Replicas, requests per second, or the gain in ready endpoints. */
  readonly count?: number;
}

/** The one thing to say about a load. */
export type UsersHeadline =
  | { readonly is: 'waiting' | 'good' }
  | { readonly is: 'slower'; readonly times: number; readonly firstUs: number }
  | {
      readonly is: 'failing' | 'failed';
      readonly percent: number;
      /** When the first failed request was sent, and for how long requests have failed. */
      readonly from: number;
      readonly us: number;
      /** What ended the outage, if that is recorded. */
      readonly cause?: UsersMark | undefined;
    };

/** The requests that got the same HTTP status, or no response for the same reason. */
export interface UsersTotal {
  readonly result: number | Outcome;
  readonly calls: number;
}

/** What the clients of a load got in the last thirty minutes. */
export interface UsersAnswer {
  readonly now: number;
  readonly isRunning: boolean;
  /** `books.example.com/`, and the Pod that sends (`default/client`), which is '' outside of the cluster. */
  readonly address: string;
  readonly pod: string;
  /** The command of the last endless load, unless `fortio` is meant. */
  readonly command: LoadCommand | undefined;
  /** The requests per second that are asked for, and those that are sent if they are clearly fewer. */
  readonly rate: number;
  readonly reached: number | undefined;
  /** The ends of the axis, and the width of a bar. */
  readonly from: number;
  readonly until: number;
  readonly stepUs: number;
  readonly bars: readonly UsersBar[];
  /** Oldest first. */
  readonly marks: readonly UsersMark[];
  readonly headline: UsersHeadline;
  /** Of the last seconds; 0 if no request succeeded in them. */
  readonly medianUs: number;
  /** Failures come first. */
  readonly totals: readonly UsersTotal[];
  /** The median in each proxy mode, without a Pod's hop to other nodes; 0 if all failed. The present mode is last. */
  readonly modes: readonly { readonly mode: string; readonly medianUs: number }[];
}

/** Returns an answer with only some of its marks. Without its mark, an outage's end has no cause. */
export function withMarks(users: UsersAnswer, isKept: (mark: UsersMark) => boolean): UsersAnswer {
  const { headline, marks } = users;
  const hasLostCause = 'cause' in headline && headline.cause && !isKept(headline.cause);
  return {
    ...users,
    marks: marks.filter(isKept),
    headline: hasLostCause ? { ...headline, cause: undefined } : headline,
  };
}
