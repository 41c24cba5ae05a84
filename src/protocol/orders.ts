import type { ClusterCommand } from '../engine/api/ClusterCommand.ts';
import type { ClusterConfig } from '../engine/api/ClusterConfig.ts';
import type { KeepOrder, KeepResults } from './keeping.ts';
import type { Pace } from './Pace.ts';
import type { ProfileOrder, ProfileResults } from './profiles.ts';
import type { Answers, Ask } from './questions.ts';
import type { RunInput } from './RunInput.ts';

/** What the page asks the worker to do and waits for: answered by `done` or `failed`. */
export type Order =
  | Ask
  | ProfileOrder
  | KeepOrder
  /** A new cluster. With commands: run to `until`, then stand there. */
  | {
      readonly ask: 'start';
      readonly config: ClusterConfig;
      readonly paused?: boolean;
      readonly pace?: Pace;
      readonly input?: RunInput;
      /** Another revision of the engine recorded the input: commands come at their times. */
      readonly byTime?: boolean;
    }
  /** Lets the clock run so many µs as fast as it can, then as it was. Answers now, ms. */
  | { readonly ask: 'advance'; readonly us: number }
  /** The clock stands; takes so many steps: entries of the queue, or of users' chains. */
  | { readonly ask: 'step'; readonly n: number; readonly of?: 'event' | 'hop' }
  /** A fault, a machine more or less. Answers its root. `run`: see `call`. */
  | { readonly ask: 'command'; readonly command: ClusterCommand; readonly run?: boolean }
  | { readonly ask: 'restore'; readonly bytes: Uint8Array }
  /** The cluster as it was at a time; the clock stands. */
  | { readonly ask: 'seek'; readonly at: number; readonly branch?: number }
  /** Makes the present moment the earliest one that a seek or Undo reaches. Commands stay recorded. */
  | { readonly ask: 'dropPast' }
  /** After a crash: the newest keyframe before it. */
  | { readonly ask: 'recover' };

/** Answers to `Order`, by the word asked. */
export interface Results extends Answers, ProfileResults, KeepResults {
  /** Where a repeated run first went otherwise than the recorded one, µs; -1: nowhere. */
  readonly start: { readonly divergedAt: number };
  readonly advance: number;
  readonly step: undefined;
  readonly command: number;
  readonly restore: undefined;
  readonly seek: undefined;
  readonly dropPast: undefined;
  readonly recover: undefined;
}

/** Sends an order to the worker and resolves to its result. */
export type SendOrder = <A extends Order['ask']>(
  order: Extract<Order, { ask: A }>,
) => Promise<Results[A]>;
