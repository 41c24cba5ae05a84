import type { Results } from '../../../protocol/orders.ts';
import type { TimeView } from '../../../protocol/timeAnswer.ts';
import { allChoices } from './choices.ts';
import type { Side } from './compareRuns.ts';
import { compareRuns, nextSide } from './compareRuns.ts';
import type { Choices, Experiment } from './Experiment.ts';
import type { ComparisonState, PictureValues } from './ExperimentRun.ts';
import { failureOf } from './RunError.ts';
import type { RunSetting } from './runExperiment.ts';
import { runExperiment } from './runExperiment.ts';
import type { TrialWorker } from './TrialPort.ts';
import { TrialPort } from './TrialPort.ts';

interface ComparisonSetting<Facts> extends RunSetting<Facts> {
  /** Is called for the first run, and again after a worker has failed. */
  readonly startWorker: () => TrialWorker;
}

interface KeptSide<Facts> extends Side<Facts> {
  /** The commands of the drawn run, and the moment at which it ended. */
  moment?: Results['sharedMoment'];
}

/** Computes Before and After of an experiment, one run at a time, on a worker of its own. */
export class Comparison<Facts extends PictureValues> {
  readonly #experiment: Experiment;
  readonly #setting: ComparisonSetting<Facts>;
  readonly #listeners = new Set<() => void>();
  #sides: readonly KeptSide<Facts>[] = [];
  #state: ComparisonState<Facts> | undefined;
  #worker: TrialWorker | undefined;
  #job: { readonly side: KeptSide<Facts>; readonly abort: AbortController } | undefined;

  /** Nothing starts before `show`. */
  constructor(experiment: Experiment, setting: ComparisonSetting<Facts>) {
    this.#experiment = experiment;
    this.#setting = setting;
  }

  /** Returns the state of what is shown: the same object until it changes. */
  readonly getState = (): ComparisonState<Facts> | undefined => this.#state;

  readonly subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  };

  /** Returns the state with which `show` would begin for these choices. */
  preview(before: Choices, after?: Choices): ComparisonState<Facts> {
    return compareRuns(this.#experiment, this.#sidesFor(before, after));
  }

  /** Shows these variants. One that is already shown is not run again, and a run that is in the way is cancelled. */
  show(before: Choices, after?: Choices): void {
    this.#sides = this.#sidesFor(before, after);
    this.#proceed();
  }

  /** Repeats the runs that have failed. */
  retry(): void {
    for (const side of this.#sides) side.failure = side.partial = undefined;
    this.#proceed();
  }

  /** Resolves to the cluster of After, or else of Before, with its history, once that run has ended. */
  sharedMoment(): Promise<Results['sharedMoment']> {
    return new Promise((resolve, reject) => {
      const look = (): void => {
        const side = this.#sides.at(-1);
        if (side?.moment) resolve(side.moment);
        else if (side && (this.#job?.side === side || !(side.failure ?? side.runs[0]))) return;
        else reject(new Error(side?.failure?.says.en ?? 'The run has no cluster to continue.'));
        stop();
      };
      const stop = this.subscribe(look);
      look();
    });
  }

  /** Ends the worker and forgets all results. */
  close(): void {
    this.#job?.abort.abort();
    this.#job = undefined;
    this.#sides = [];
    this.#endWorker();
    this.#publish();
  }

  #sidesFor(before: Choices, after: Choices | undefined): readonly KeptSide<Facts>[] {
    return (after ? [before, after] : [before]).map((given) => {
      const choices = allChoices(this.#experiment, given);
      const known = this.#sides.find(
        (side) => JSON.stringify(side.choices) === JSON.stringify(choices),
      );
      return known ?? { choices, runs: [] };
    });
  }

  #endWorker(): void {
    this.#worker?.end();
    this.#worker = undefined;
  }

  #publish(): void {
    this.#state = this.#sides.length > 0 ? compareRuns(this.#experiment, this.#sides) : undefined;
    for (const listener of this.#listeners) listener();
  }

  #proceed(): void {
    const side = nextSide(this.#experiment, this.#sides);
    if (this.#job && this.#job.side !== side) this.#job.abort.abort();
    if (!this.#job && side) {
      const job = (this.#job = { side, abort: new AbortController() });
      void this.#run(side, job.abort.signal).then(() => {
        if (this.#job !== job) return;
        this.#job = undefined;
        this.#proceed();
      });
    }
    this.#publish();
  }

  async #run(side: KeptSide<Facts>, signal: AbortSignal): Promise<void> {
    const variation = side.runs.length;
    const isDrawn = variation === 0;
    const showPart = (progress: number, time: TimeView | undefined): void => {
      side.partial = { progress, time };
      this.#publish();
    };
    try {
      const worker = (this.#worker ??= this.#setting.startWorker());
      const run = await runExperiment(this.#experiment, side.choices, {
        ...this.#setting,
        worker,
        variation,
        signal,
        onProgress: isDrawn ? showPart : undefined,
      });
      side.runs.push(isDrawn ? run : { ...run, time: undefined, picture: undefined });
    } catch (error) {
      if (signal.aborted) return;
      side.failure = failureOf(error);
      if (side.failure.canRetry) this.#endWorker();
    }
    side.partial = undefined;
    if (!isDrawn || this.#setting.snapshot) return;
    this.#publish();
    await this.#keepMoment(side);
  }

  /** The next run replaces the cluster. One in which a step has failed is kept too, to find out why. */
  async #keepMoment(side: KeptSide<Facts>): Promise<void> {
    if (!this.#worker) return;
    try {
      side.moment = await new TrialPort(this.#worker).order({ ask: 'sharedMoment' });
    } catch {
      this.#endWorker();
    }
  }
}
