import { SECOND } from '../../../engine/sim/time.ts';
import type { TimeQuestion, TimeView } from '../../../protocol/timeAnswer.ts';
import { mergeTimeAnswer } from '../../../protocol/timeAnswer.ts';
import { overTime } from '../../../worker/answers/time/overTime.ts';
import type { Run } from '../../../worker/run/Run.ts';
import { TerminalLab } from '../TerminalLab.ts';
import type { TimeExample, TimeStep } from './TimeExample.ts';
import { takeSteps } from './TimeExample.ts';

/** Asks `overTime` as the page does, until the picture is complete. */
export function completeView(
  run: Run,
  question: TimeQuestion,
  known?: TimeView,
): Required<TimeView> {
  let view = known;
  do view = mergeTimeAnswer(view, overTime(run, { ...question, known: view?.version ?? 0 }));
  while (view.progress < 1);
  return view as Required<TimeView>;
}

/** A cluster with three workers, for tests of the Over time picture. */
export class TimeLab extends TerminalLab {
  readonly subject: string;
  #view: TimeView | undefined;

  constructor(subject = 'Deployment/default/web') {
    super(1, 3);
    this.subject = subject;
  }

  /** Returns a cluster in which an example has happened. */
  static async after({ subject, setup, steps }: TimeExample): Promise<TimeLab> {
    const lab = new TimeLab(subject);
    await lab.take(...setup, ...steps);
    return lab;
  }

  /** Takes steps in order. Rejects if a line fails. */
  take(...steps: readonly TimeStep[]): Promise<void> {
    return takeSteps(steps, {
      run: async (line) => {
        const output = await this.run(line);
        if (/\[exit \d+\]$/.test(output)) throw new Error(`${line}: ${output}`);
      },
      command: (command) => this.driver.command(command),
      wait: (seconds) => this.driver.sleep(Math.round(seconds * SECOND)),
    });
  }

  /** Opens the picture, or brings the open one up to date. */
  view(question: Partial<TimeQuestion> = {}): Required<TimeView> {
    return (this.#view = completeView(
      this.driver.run,
      { key: this.subject, ...question },
      this.#view,
    ));
  }
}
