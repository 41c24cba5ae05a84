// The results of an experiment, as plain data. `Facts` is what the reader of its picture returns.
import type { SendOrder } from '../../../protocol/orders.ts';
import type { Finding, Worded } from '../../../protocol/problems.ts';
import type { Answers } from '../../../protocol/questions.ts';
import type { TimeView } from '../../../protocol/timeAnswer.ts';
import type { NoteTone } from '../../../protocol/timeNotes.ts';
import type { Text } from '../Lesson.ts';
import type { Variables } from '../variables.ts';
import type { Choices, Experiment } from './Experiment.ts';

/** Results by name, which a measure, a goal or the condition of a sentence can cite. */
type RunValues = Readonly<Record<string, string | number>>;

/** All that the runner knows about the facts of a picture. */
export interface PictureValues {
  readonly values: RunValues;
}

/** Reads any picture but Over time. It is called before the action, and its result at the end of the run. */
export type PictureReader<Facts> = (
  picture: Experiment['picture'],
  order: SendOrder,
  vars: Variables,
) => Promise<
  (end: {
    readonly vars: Variables;
    readonly output: string;
    readonly files: Experiment['files'];
  }) => Promise<Facts>
>;

/** The heading of a run: `17 of 200 requests failed`. */
export interface RunOutcome {
  readonly tone: NoteTone;
  readonly says: Text;
}

/** The value of a measure. Only numbers are compared across seeds. */
export interface Reading {
  readonly value: number | string;
  /** The number with its unit, if it has one. */
  readonly amount?: Worded;
  readonly outcome: RunOutcome | undefined;
}

/** The measures that every recording has. */
export type Readings = Answers['trialRecording']['readings'];

/** What is shown of a run. */
interface RunContent<Facts> {
  /** The picture Over time. Its `zero` is the action, and it is still once the run has ended. */
  readonly time?: TimeView | undefined;
  readonly picture?: Facts | undefined;
  /** What is broken a while after the end. Only the drawn run on a user's cluster looks for it. */
  readonly problems?: readonly Finding[] | undefined;
  /** Is undefined if the experiment has no goal. */
  readonly meetsGoal?: boolean | undefined;
  /** The ID of the prediction's first option whose condition holds. */
  readonly answer?: string | undefined;
  /** The file's first sentence whose conditions hold, with its variables filled in. */
  readonly sentence?: Text | undefined;
}

/** One variant of an experiment, run to its end on one seed. */
export interface ExperimentRun<Facts = PictureValues> extends RunContent<Facts> {
  /** Those of the recording and of the picture. */
  readonly values: RunValues;
  /** The file's measure. For `auto`, it is the one that suits this run alone. */
  readonly measure: Reading;
  /** All measures of the recording, if there is one. */
  readonly readings: Readings | undefined;
  /** The heading that the file gives to this result, before its variables are filled in. */
  readonly heading: Text | undefined;
}

/** Why a run has no result. */
export interface RunFailure {
  readonly says: Worded;
  /** The failed command with its output, or the technical message. It can be empty. */
  readonly detail: string;
  /** Is false if the same run would fail again. */
  readonly canRetry: boolean;
}

/** One side of a comparison. While it runs, `time` has the part that has been computed. */
export interface ComparedRun<Facts = PictureValues> extends RunContent<Facts> {
  readonly choices: Choices;
  readonly status: 'running' | 'done' | 'failed';
  /** From 0 to 1. */
  readonly progress: number;
  /** Both sides report the same measure. */
  readonly outcome?: RunOutcome | undefined;
  readonly value?: Reading['value'];
  /** `8–17 in 5 runs` once all seeds have run, or which of them did not finish. */
  readonly range?: Worded | undefined;
  /** In how many runs the goal was met, once all seeds have run. */
  readonly goalRuns?: { readonly met: number; readonly of: number } | undefined;
  readonly error?: RunFailure | undefined;
}

/** Before and After. A side that has not changed keeps the identity of its `time` and `picture`. */
export interface ComparisonState<Facts = PictureValues> {
  readonly before: ComparedRun<Facts>;
  readonly after?: ComparedRun<Facts> | undefined;
  /** The measure that `auto` has chosen for both. */
  readonly measure?: keyof Readings | undefined;
  /**
   * `checking` until all seeds have run. Then `unclear` if the results of the two sides overlap,
   * and `none` if there is nothing to compare: only one side, a failed run, or no number.
   */
  readonly difference: 'checking' | 'clear' | 'unclear' | 'none';
}
