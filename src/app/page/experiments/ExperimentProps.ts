import type { ReactNode } from 'react';
import type {
  Choices,
  Experiment,
  ExperimentPicture,
} from '../../../course/lessons/experiment/Experiment.ts';
import type { Results } from '../../../protocol/orders.ts';

type RunFile = Readonly<Record<'name' | 'text', string>>;

/** The run that is shown last, in the form in which the full page can take it over. */
export interface FinishedRun {
  /** It has no variables left. */
  readonly picture: ExperimentPicture;
  readonly files: readonly RunFile[];
  /** The file for the editor. Its name is '' if there is none. */
  readonly file: RunFile;
  readonly moment: Results['sharedMoment'];
  /** The time of the action, µs, or 0 if the run has no recording. */
  readonly since: number;
}

/** How far a prediction has got. Options are named by their IDs. */
export interface Guessing {
  /** The result is still withheld. */
  readonly isOpen: boolean;
  readonly chosen?: string | undefined;
  /** Gets no option if the guess is skipped. Without it, the host shows the question and the verdict. */
  readonly onGuess?: (chosen: string | undefined) => void;
  /** Is called when the revealed run has ended, with the option that held in it. */
  readonly onResult?: (answer: string | undefined) => void;
}

/** The props of `ExperimentView`. */
export interface ExperimentProps {
  readonly experiment: Experiment;
  /** `page` and `slide` fill their parent's height, and `embed` takes the height that it needs. */
  readonly layout: 'page' | 'embed' | 'slide';
  /** The values with which it opens, if they are not the experiment's own. */
  readonly choices?: Choices | undefined;
  readonly onChoose?: ((choices: Choices) => void) | undefined;
  /** Asks the experiment's prediction, if it has one. */
  readonly guessing?: Guessing | undefined;
  /** The ways to a course's next item and to its lecture, in the layout `page`. */
  readonly renderNext?: (isQuiet: boolean) => ReactNode;
  readonly background?: ReactNode;
  /** Is false where the question is already the title. */
  readonly hasQuestion?: boolean;
  /** Where the action's button goes on a wide slide, instead of among the controls. */
  readonly actionSlot?: Element | null;
  /** Is called whenever the runs on screen have become complete. */
  readonly onDrawn?: (() => void) | undefined;
  /** Adds "Open this cluster" to the layout `page`. */
  readonly onContinue?: ((run: FinishedRun) => Promise<void>) | undefined;
}
