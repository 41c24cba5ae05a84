import { create } from 'zustand';
import type { PodDifference } from '../../../protocol/PodOutline.ts';
import type { ShareProblem } from '../../base/link/shareCode.ts';
import type { Counterparts } from '../../../engine/api/counterparts.ts';
import type { Answers } from '../../../protocol/questions.ts';

/** The status of a shared run: unreadable, replaying, or the replay's result. */
export type ShareState =
  | { readonly is: 'none' }
  | {
      readonly is: 'broken';
      readonly problem: ShareProblem | 'scenario';
      readonly detail: string;
      /** A cluster already existed and keeps running. */
      readonly stays: boolean;
    }
  /** Virtual times, µs. */
  | { readonly is: 'repeating'; readonly until: number }
  /** The same state hash as where it was shared. */
  | { readonly is: 'same' | 'continued'; readonly at: number }
  | { readonly is: 'snapshot'; readonly at: number }
  | { readonly is: 'stopped'; readonly at: number; readonly until: number }
  /** It was shared without its history. */
  | { readonly is: 'filesOnly' }
  /** The replay ended with another state hash. */
  | {
      readonly is: 'differs';
      readonly cause: 'otherVersion' | 'unknown';
      readonly names: Counterparts;
      readonly misses: Answers['missedCommands'];
      /** Undefined if the Pods could not be compared. */
      readonly pods: readonly PodDifference[] | undefined;
    };

export const useShare = create<{ readonly state: ShareState }>(() => ({ state: { is: 'none' } }));

/** Sets the shared run's status. */
export function setShareState(state: ShareState): void {
  useShare.setState({ state });
}
